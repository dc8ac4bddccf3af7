package io.claudeflow.swarm.operator.shared.reference;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.RetriesSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Binding of SwarmTasks to a SwarmCluster. */
public final class TaskBinding implements ClusterBinding<SwarmTask, SwarmTaskStatus> {
    private static final String DELETED = "Its SwarmCluster was deleted";

    @Override
    public SwarmTask empty() {
        return new SwarmTask();
    }

    @Override
    public @Nullable String clusterRef(SwarmTask task) {
        return task.getSpec().clusterRef();
    }

    @Override
    public @Nullable String boundUid(SwarmTask task) {
        return task.getStatus() == null ? null : task.getStatus().clusterUid();
    }

    @Override
    public List<Condition> conditions(SwarmTask task) {
        return task.getStatus() == null ? List.of() : task.getStatus().conditions();
    }

    @Override
    public boolean ended(SwarmTask task) {
        var phase = task.getStatus() == null ? null : task.getStatus().phase();
        return phase != null && phase.terminal();
    }

    @Override
    public SwarmTaskStatus waiting(SwarmTask task, List<Condition> conditions) {
        return SwarmTaskStatus.builder()
                .phase(Phase.PENDING)
                .message(
                        Conditions.find(conditions, ConditionCatalog.CLUSTER_RESOLVED)
                                .map(Condition::getMessage)
                                .orElse(null))
                .conditions(conditions)
                .build();
    }

    /**
     * Sets the task back to Pending, so that another cluster can take it. A task that has started and must not run twice has failed
     * instead. A template keeps its last run, which the next cluster would otherwise repeat.
     */
    @Override
    public SwarmTaskStatus unbound(SwarmTask task, Instant now) {
        var before = task.getStatus() == null ? SwarmTaskStatus.builder().build() : task.getStatus();
        long generation = task.getMetadata().getGeneration();
        var retries = task.getSpec().retries();
        boolean once = retries != null && retries.onLost() == RetriesSpec.OnLost.NEVER;
        if (!once || before.startedAt() == null) {
            var facts = List.of(ClusterResolution.unresolved(new ClusterResolution.Gone("")));
            return SwarmTaskStatus.builder()
                    .phase(Phase.PENDING)
                    .ledgerUid(before.ledgerUid())
                    .schedule(before.schedule() == null ? null : before.schedule().withNextRunAt(null))
                    .conditions(Conditions.of(facts, before.conditions(), generation, now))
                    .build();
        }
        var sentence = DELETED + " after the task had begun, and retries.onLost is never.";
        var facts = List.of(ClusterResolution.unresolved(new ClusterResolution.Gone("")),
                ConditionState.yes(ConditionCatalog.FAILED, ConditionCatalog.CLUSTER_DELETED, sentence),
                ConditionState.no(ConditionCatalog.COMPLETE, ConditionCatalog.FAILED, sentence));
        return before.toBuilder()
                .clusterUid(null)
                .phase(Phase.FAILED)
                .message(sentence)
                .finishedAt(now.truncatedTo(ChronoUnit.SECONDS).toString())
                .conditions(Conditions.of(facts, before.conditions(), generation, now))
                .build();
    }
}
