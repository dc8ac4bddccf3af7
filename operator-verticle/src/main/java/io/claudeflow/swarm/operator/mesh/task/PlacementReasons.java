package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.ReadPlacement;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.JobAttempt;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.ledger.StatusWriteThrottle;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the hive-mind's leader why tasks wait. Asks only for tasks that have waited for a second, every five seconds at most for each
 * and ten times a second for all of them, because each answer causes a status write. Any thread.
 */
final class PlacementReasons {
    private static final Duration SETTLING = Duration.ofSeconds(1);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int PER_SECOND = 10;
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private final HivemindClient hivemind;
    private final StatusWriteThrottle pacing;
    private final Map<String, TaskPlacement> last = new ConcurrentHashMap<>();

    PlacementReasons(HivemindClient hivemind, LongSupplier nanoTime) {
        this.hivemind = hivemind;
        this.pacing = new StatusWriteThrottle(SETTLING, INTERVAL, PER_SECOND, nanoTime);
    }

    /** Whether the task or one of its subtasks waits for an agent, according to its state. */
    static boolean waits(TaskState state) {
        return state.phase() == TaskPhase.PENDING || betweenSteps(state) || state.phase() == TaskPhase.RUNNING
                && state.subtasks().stream().anyMatch(subtask -> subtask.phase() == SubtaskState.Phase.PENDING);
    }

    /** Whether some steps of the task have ended, and none is with an agent or in a Job that has begun. */
    static boolean betweenSteps(TaskState state) {
        return state.phase() == TaskPhase.RUNNING && !state.subtasks().isEmpty() && state.agents().isEmpty()
                && state.jobs().stream().noneMatch(JobAttempt::begun);
    }

    /** The latest reason, read again if it is due; null: not known yet. Blocks. */
    @Nullable
    TaskPlacement of(TaskState state) {
        var uid = state.taskUid();
        if (pacing.next(uid, false).isZero()) {
            try {
                var reply = hivemind.once(new ReadPlacement(uid), DEADLINE)
                        .await(DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
                if (reply instanceof HivemindReply.Placement(var placement)) {
                    last.put(uid, placement);
                }
            } catch (SwarmException | TimeoutException e) {
                // No leader has answered, so the previous reason stays.
            }
        }
        return last.get(uid);
    }

    /** Drops a task that no longer waits. */
    void forget(String uid) {
        pacing.forget(uid);
        last.remove(uid);
    }
}
