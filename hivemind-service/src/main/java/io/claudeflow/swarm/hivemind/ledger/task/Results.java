package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Results of a task's subtasks, in the form that later steps and the task's own result use. */
public final class Results {
    /** Fewest characters to which one result in a wide task's list is cut. */
    private static final int MIN_SHOWN_CHARS = 64;
    private static final String CUT = " [...]";

    private Results() {}

    /**
     * A result.
     *
     * @param truncated whether a part of it is missing
     */
    public record Said(String value, boolean truncated) {}

    /** The key of the whole result in the shared memory; null: it is not there, or the ledger has all of it. */
    public static @Nullable String key(@Nullable String result, boolean truncated) {
        return result == null || !truncated
                ? null
                : HeadAndTail.name(result).map(name -> AgentVariables.RESULTS + "/" + name).orElse(null);
    }

    /** A step's end as the ledger keeps it: if the task has no room for its result, that is dropped and the step does not complete. */
    public static Step.End fitted(Task task, Step.End end) {
        if (end.result() == null || !TaskLimits.wide(task.spec())) {
            return end;
        }
        int bytes = TaskLimits.bytes(end.result());
        if (task.tree().totals().resultBytes() + bytes <= TaskLimits.RESULT_BYTES) {
            return end;
        }
        var full = "its result of " + bytes + " bytes is dropped, because the results of a task may have "
                + (TaskLimits.RESULT_BYTES >> 20) + " MiB together; print less, or keep results in the shared memory";
        return end.kind() == Step.End.Kind.COMPLETED
                ? new Step.End(Step.End.Kind.FAILED, null, true, full)
                : new Step.End(end.kind(), null, true, end.message() + "; " + full);
    }

    /** The result of a task without a script of its own: that of its last subtask, or a JSON object if several subtasks are last. */
    public static Said gathered(Task task) {
        var graph = new SubtaskGraph(task);
        var last = task.spec().workflow().ends();
        boolean truncated = last.stream().anyMatch(subtask -> graph.steps(subtask).any(StepTrait.TRUNCATED));
        long length = last.stream().flatMap(subtask -> graph.said(subtask).stream()).mapToLong(String::length).sum();
        var whole = length > AgentVariables.MAX_RESULT_BYTES ? null : gathered(task, last, Integer.MAX_VALUE);
        return whole != null && whole.getBytes(StandardCharsets.UTF_8).length <= AgentVariables.MAX_RESULT_BYTES
                ? new Said(whole, truncated)
                : new Said(gathered(task, last, AgentVariables.MAX_RESULT_BYTES / 2 / last.size()), true);
    }

    private static String gathered(Task task, List<Subtask> last, int room) {
        if (last.size() == 1) {
            return of(task, last.getFirst(), room);
        }
        var fields = new ArrayList<String>();
        for (var subtask : last) {
            var value = of(task, subtask, room);
            fields.add(JsonText.quoted(subtask.name()) + ": " + (subtask.listed() ? value : JsonText.quoted(value)));
        }
        return "{" + String.join(", ", fields) + "}";
    }

    private static String of(Task task, Subtask subtask, int room) {
        var said = new SubtaskGraph(task).said(subtask);
        if (!subtask.listed()) {
            return cut(said.getFirst(), room);
        }
        return JsonText.array(TaskLimits.wide(task.spec())
                ? leading(said, room)
                : said.stream().map(one -> cut(one, room / said.size())).toList());
    }

    /** The first results that fit into so many bytes of JSON, then the number of the others: among thousands, equal shares would be too short. */
    private static List<String> leading(List<String> said, int room) {
        var kept = new ArrayList<String>();
        long left = room;
        for (var one : said) {
            var shown = cut(one, Math.max(MIN_SHOWN_CHARS, room / said.size()));
            left -= TaskLimits.bytes(JsonText.quoted(shown)) + ", ".length();
            if (left < 0) {
                kept.add("[... " + (said.size() - kept.size()) + " more]");
                break;
            }
            kept.add(shown);
        }
        return kept;
    }

    private static String cut(String text, int room) {
        return text.length() <= room ? text : text.substring(0, Math.max(0, room - CUT.length())) + CUT;
    }
}
