package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.UpdateTask;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.taskjson.TaskPlan;
import io.claudeflow.swarm.taskjson.TaskReader;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends changes of a SwarmTask's spec to the ledger after the task was submitted. */
final class TaskChange {
    private TaskChange() {}

    /**
     * Whether the status says that some of the task has run. That status is first written only if the spec is unchanged (by resource
     * version); afterwards the API server rejects changes of the spec.
     */
    static boolean fixed(SwarmTask task) {
        var said = task.getStatus();
        return said != null && (said.startedAt() != null || said.finishedAt() != null);
    }

    /**
     * Sends the present spec to the ledger. Blocks.
     *
     * @param restored whether a restore has suspended the task; it then goes on even if its spec is refused
     * @return why the change was refused; null: it was accepted
     */
    static @Nullable ConditionState tell(SwarmTask task, boolean restored, Supplier<TaskPlan> planner,
            HivemindClient hivemind) {
        var spec = task.getSpec();
        var uid = task.ledgerUid();
        boolean fixed = fixed(task);
        var plan = fixed ? null : planner.get();
        var update = new UpdateTask(uid, task.getMetadata().getGeneration(), TaskSpecMapper.suspended(spec),
                TaskReader.priorityOfSwarmTask(spec.priority()),
                plan instanceof TaskPlan.Planned(var planned) ? planned : null,
                fixed ? TaskSpecMapper.budget(spec) : null);
        try {
            hivemind.ask(update, TraceContext.ofUid(uid));
        } catch (SwarmException e) {
            if (!e.code().equals(ErrorCode.INVALID)) {
                throw e;
            }
            if (restored) {
                hivemind.ask(new UpdateTask(uid, update.generation(), update.suspend(), update.priority(), null, null),
                        TraceContext.ofUid(uid));
            }
            return TaskStatus.changeRefused(e.getMessage());
        }
        return plan instanceof TaskPlan.Refused refused ? TaskStatus.changeRefused(refused.message()) : null;
    }
}
