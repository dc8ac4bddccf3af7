package io.claudeflow.swarm.operator.mesh.restore;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.reference.ClusterResolution;
import io.claudeflow.swarm.operator.shared.reference.TaskBinding;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the status with which a SwarmTask of an earlier swarm joins this one. */
public record RestoredStatus(SwarmId swarm, Instant now) {
    /** The message of a task or a template that a restore has suspended. */
    public static final String SUSPENDED = "It was restored from a backup, and the earlier swarm may still run it. Set spec.suspend to false to resume it.";

    private static final TaskBinding BINDING = new TaskBinding();

    /** The status of a new task until the restore has ended. It binds the task to no swarm, so that the restore may still take it. */
    public SwarmTaskStatus waiting(SwarmTask task) {
        var accepted = ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.WAITING_FOR_HIVEMIND,
                "The swarm is being restored; see kubectl describe swarmcluster " + swarm.cluster() + ".");
        var before = status(task);
        return before.toBuilder()
                .phase(Phase.PENDING)
                .message(accepted.message())
                .conditions(conditions(task, before, List.of(accepted)))
                .build();
    }

    /** The status of a task that has outlived its swarm. It keeps its own, and is released first if nobody has done that yet. */
    public SwarmTaskStatus inherited(SwarmTask task) {
        var before = BINDING.ended(task) || BINDING.boundUid(task) == null ? status(task) : BINDING.unbound(task, now);
        return before.toBuilder()
                .clusterUid(swarm.clusterUid())
                .ledgerUid(task.ledgerUid())
                .conditions(conditions(task, before, List.of()))
                .build();
    }

    /** The status of a new object that takes the place of a saved task. */
    public SwarmTaskStatus recreated(SwarmTask task, SwarmTask saved) {
        var before = status(saved);
        var schedule = before.schedule();
        var status = before.toBuilder()
                .clusterUid(swarm.clusterUid())
                .ledgerUid(saved.ledgerUid())
                .observedGeneration(task.getMetadata().getGeneration())
                .rerun(rerun(task))
                .schedule(schedule == null ? null : schedule.withNextRunAt(null).withResumedAt(null));
        var facts = new ArrayList<ConditionState>();
        if (!BINDING.ended(saved)) {
            status.phase(Phase.SUSPENDED).message(SUSPENDED);
        } else if (Objects.requireNonNullElse(rerun(task), 0) > Objects.requireNonNullElse(before.rerun(), 0)) {
            facts.add(ConditionState.no(ConditionCatalog.ACCEPTED, ConditionCatalog.CHANGE_REFUSED,
                    "spec.rerun: the backup is older than this retry, which the earlier swarm may have run; retry it again if you need to."));
        }
        return status.conditions(conditions(task, before, facts)).build();
    }

    /** The earlier conditions at the task's generation, with this swarm and the given facts in place of theirs. */
    private List<Condition> conditions(SwarmTask task, SwarmTaskStatus before, List<ConditionState> facts) {
        long generation = task.getMetadata().getGeneration();
        var kept = before.conditions()
                .stream()
                .map(old -> old.edit().withObservedGeneration(generation).build())
                .toList();
        var changed = Stream.concat(Stream.of(ClusterResolution.resolved(swarm.cluster())), facts.stream()).toList();
        return Conditions.replace(kept, Conditions.of(changed, before.conditions(), generation, now));
    }

    private static SwarmTaskStatus status(SwarmTask task) {
        return Objects.requireNonNullElseGet(task.getStatus(), () -> SwarmTaskStatus.builder().build());
    }

    private static @Nullable Integer rerun(SwarmTask task) {
        return task.getSpec().rerun() == null ? null : task.getSpec().rerun().number();
    }
}
