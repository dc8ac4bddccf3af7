package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Divides the runs of a task's subtasks into pages. */
final class ItemPages {
    /** A page ends once its results and sources have so many characters. */
    private static final int RESULT_CHARS = 1 << 20;

    private ItemPages() {}

    static List<String> subtasks(Task task) {
        return task.spec().strategy() == Strategy.CONSENSUS
                ? List.of("candidate", "check")
                : task.spec().workflow().subtasks().stream().map(Subtask::name).toList();
    }

    static void requireSubtask(List<String> names, @Nullable String subtask) {
        if (subtask != null && !names.contains(subtask)) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "subtask: the task has none called '" + subtask + "'; it has "
                    + names);
        }
    }

    static boolean isRun(Step step) {
        return step.path().startsWith(StepKey.SUB) || StepKey.isOfVote(step.path());
    }

    /** Throws NotFound if the query names a subtask that the task does not have. */
    static TaskRequests.Items of(Task task, TaskRequests.ItemQuery query) {
        var workflow = task.spec().workflow();
        var subtask = query.subtask();
        requireSubtask(subtasks(task), subtask);
        var page = new ArrayList<StepSummary>();
        int chars = 0;
        for (int at = query.after() + 1; at < task.steps().size(); at++) {
            var step = task.steps().get(at);
            if (isRun(step)
                    && (subtask == null || workflow.label(step.path()).split("/", -1)[0].equals(subtask))
                    && (query.phase() == null || query.phase() == StepSummary.phase(task, step))) {
                if (page.size() == query.limit() || chars >= RESULT_CHARS) {
                    return new TaskRequests.Items(page, String.valueOf(at - 1));
                }
                page.add(StepSummary.of(task, step));
                chars += step.resultOrEmpty().length()
                        + (page.getLast().sources() == null ? 0 : ItemSources.MAX_LEDGER_BYTES);
            }
        }
        return new TaskRequests.Items(page, null);
    }
}
