package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.hivemind.port.AnswerFormat;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import java.util.ArrayList;
import java.util.List;

/** Reads the items of a subtask from the result of another one. Pure. */
final class ItemList {
    private ItemList() {}

    /**
     * The items in all results of that subtask. Throws IllegalArgumentException with the reason.
     *
     * @param format reads JSON arrays
     */
    static List<String> of(Task task, String source, AnswerFormat format) {
        var graph = new SubtaskGraph(task);
        var subtask = task.spec().workflow().named(source).orElseThrow();
        if (graph.steps(subtask).any(StepTrait.TRUNCATED)) {
            throw problem(source, "is too long; it may have 1 MiB, or 64 KiB for each of its own items");
        }
        var flaw = new TaskOutputs(task).firstFlaw(graph.steps(subtask));
        if (flaw.isPresent()) {
            throw new IllegalArgumentException("itemsFrom: " + flaw.get());
        }
        var items = new ArrayList<String>();
        for (var said : graph.said(subtask)) {
            // Programs on Windows begin a file with a byte order mark.
            var result = said.startsWith("\uFEFF") ? said.substring(1) : said;
            var elements = result.stripLeading().startsWith("[") ? format.elements(result) : null;
            (elements == null ? result.lines().filter(line -> !line.isBlank()) : elements.stream())
                    .limit(TaskLimits.RUNS + 1L - items.size())
                    .forEach(items::add);
        }
        if (items.size() > TaskLimits.RUNS) {
            throw problem(source, "lists more than " + TaskLimits.RUNS + " items; let one item stand for several");
        }
        if (items.stream().mapToLong(HeadAndTail::length).sum() > TaskLimits.ITEM_BYTES) {
            throw problem(source, "lists more than 1 MiB of items");
        }
        for (int at = 0; at < items.size(); at++) {
            if (items.get(at).length() > TaskLimits.ITEM_CHARS || items.get(at).indexOf('\0') >= 0) {
                throw problem(source,
                        "has more than " + TaskLimits.ITEM_CHARS + " characters, or one with the code 0, in item "
                                + (at + 1) + "; print one item on each line, or a JSON array");
            }
        }
        return items;
    }

    private static IllegalArgumentException problem(String source, String what) {
        return new IllegalArgumentException("itemsFrom: the result of " + source + " " + what);
    }
}
