package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How a task has ended, while its onExit still runs. It is stored as the end of the task's own step. */
public record PendingOutcome(TaskPhase phase, @Nullable String reason, String message, @Nullable String result,
        boolean truncated) {
    /** The reason of a task whose work has completed, and whose onExit has failed. */
    private static final String EXIT_FAILED = "OnExitFailed";
    /** Separates the message of the work from that of onExit in a stored outcome, so this text must not change. */
    private static final String ON_EXIT_SEPARATOR = ", but onExit failed: ";

    /** Null: the task's onExit does not run now. */
    public static @Nullable PendingOutcome of(Task task) {
        var end = task.root().end();
        return end == null
                ? null
                : new PendingOutcome(TaskPhase.valueOf(end.kind().name()), end.reason(), end.message(),
                        end.result(), end.truncated());
    }

    /** The outcome of the work of a task that has failed only by its onExit; otherwise null. */
    public static @Nullable PendingOutcome beforeFailure(Task task) {
        var outcome = task.outcome();
        return outcome == null || !EXIT_FAILED.equals(outcome.reason())
                ? null
                : new PendingOutcome(TaskPhase.COMPLETED, null,
                        String.valueOf(outcome.message()).split(ON_EXIT_SEPARATOR, 2)[0],
                        outcome.result(), outcome.truncated());
    }

    /** The outcome after onExit has failed. */
    public PendingOutcome after(String failure) {
        return phase == TaskPhase.COMPLETED
                ? new PendingOutcome(TaskPhase.FAILED, EXIT_FAILED, message + ON_EXIT_SEPARATOR + failure,
                        result, truncated)
                : new PendingOutcome(phase, reason, message + "; onExit failed too: " + failure, result, truncated);
    }

    public Step.End stored() {
        return new Step.End(Step.End.Kind.valueOf(phase.name()), result, truncated,
                message, false, reason);
    }

    /** What onExit is told; empty while it does not run. */
    public static Map<String, String> variables(Task task) {
        var pending = of(task);
        return pending == null
                ? Map.of()
                : Map.of("SWARM_PHASE", SubtaskState.Phase.valueOf(pending.phase.name()).word(), "SWARM_REASON",
                        Objects.toString(pending.reason, ""), "SWARM_MESSAGE", pending.message.replace('\0', ' '));
    }
}
