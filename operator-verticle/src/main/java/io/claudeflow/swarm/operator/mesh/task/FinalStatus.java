package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.api.v1alpha1.task.TaskStatusBuilder;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Ends or reopens a status whose end the ledger does not decide: that of a template, or of a task with a pull request. Pure. */
final class FinalStatus {
    private FinalStatus() {}

    /** @param reason of the condition Failed, if the phase is Failed */
    static SwarmTaskStatus ended(SwarmTask task, SwarmTaskStatus status, Phase phase, String reason, String message,
            Instant now) {
        var facts = TaskStatus.outcome(phase, reason, message);
        var started = status.startedAt();
        return with(task, status, facts, now).phase(phase)
                .message(message)
                .finishedAt(TaskStatus.time(now))
                .duration(started == null || now.isBefore(Instant.parse(started))
                        ? null
                        : TaskStatus.shown(Duration.between(Instant.parse(started), now)))
                .build();
    }

    static SwarmTaskStatus unfinished(SwarmTask task, SwarmTaskStatus status, Instant now) {
        return with(task, status, TaskStatus.NOT_ENDED, now).phase(Phase.RUNNING)
                .finishedAt(null)
                .duration(null)
                .build();
    }

    private static TaskStatusBuilder with(SwarmTask task, SwarmTaskStatus status, List<ConditionState> facts,
            Instant now) {
        var written = task.getStatus() == null ? List.<Condition>of() : task.getStatus().conditions();
        var changed = Conditions.of(facts, written, task.getMetadata().getGeneration(), now);
        return status.toBuilder().conditions(Conditions.replace(status.conditions(), changed));
    }
}
