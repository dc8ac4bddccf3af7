package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.hivemind.Capacity;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import io.claudeflow.swarm.operator.mesh.delivery.DeliveryRules;
import io.claudeflow.swarm.operator.mesh.job.TaskJobs;
import io.claudeflow.swarm.operator.mesh.ledger.Acknowledgements;
import io.claudeflow.swarm.operator.mesh.ledger.DrainState;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.ledger.InitialSyncGate;
import io.claudeflow.swarm.operator.mesh.ledger.StatusWriteThrottle;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.ledger.TaskStateCache;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import io.claudeflow.swarm.operator.mesh.restore.RestoredStatus;
import io.claudeflow.swarm.operator.mesh.restore.TaskSuccession;
import io.claudeflow.swarm.operator.mesh.template.IssueRuns;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.reference.ClusterIdentity;
import io.claudeflow.swarm.operator.shared.reference.ClusterResolution;
import io.claudeflow.swarm.operator.shared.reference.TaskBinding;
import io.claudeflow.swarm.taskjson.TaskPlan;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Dependencies of the {@link SwarmTaskReconciler}. */
public record SwarmTaskParts(SwarmId swarm, Images images, TaskJobs jobs,
        PrimaryResourceCache<SwarmCluster> clusters,
        PrimaryResourceCache<SwarmAgent> agents,
        PrimaryResourceCache<SwarmTask> view, ReconcileTriggers<SwarmTask> signals, HivemindClient hivemind,
        MemoryGateway memory, TaskStateCache states, Supplier<List<Capacity>> capacity,
        Acknowledgements acknowledgements, InitialSyncGate gate, BooleanSupplier restoring, DrainState drain,
        StatusWriteThrottle pacing,
        EventRecorder eventRecorder, Tracer tracer, Clock clock, Deliveries deliveries, IssueRuns issues,
        boolean local) {

    /** Whether, of all SwarmClusters of the namespace, the task is for this swarm. */
    boolean takes(SwarmTask task, List<SwarmCluster> all) {
        var binding = new TaskBinding();
        return ClusterResolution.of(binding.clusterRef(task), binding.boundUid(task),
                all.stream().map(ClusterIdentity::of).toList()) instanceof ClusterResolution.Taken taken
                && swarm.is(taken.cluster());
    }

    TaskSuccession succession() {
        return new TaskSuccession(swarm, clusters.list(swarm.namespace()));
    }

    RestoredStatus restoredStatus() {
        return new RestoredStatus(swarm, clock.instant());
    }

    TaskPlan plan(SwarmTask task, SwarmCluster cluster) {
        var problem = DeliveryRules.problem(task.getSpec(), sandboxes(cluster));
        return problem == null
                ? TaskSpecMapper.plan(task, cluster, images, name -> agents.get(swarm.namespace(), name).isPresent())
                : new TaskPlan.Refused(TaskPlan.Reason.INVALID, problem);
    }

    /** Whether the agents can make a sandbox. Those of a local swarm need no setting for that. */
    boolean sandboxes(SwarmCluster cluster) {
        return local || !Boolean.FALSE.equals(cluster.getSpec().sandbox());
    }

    /** Whether the leader has said that it refuses new tasks. */
    boolean full() {
        return capacity.get().stream().anyMatch(one -> one.usage().full());
    }

    /** In bytes. There is no limit until a leader has reported one. */
    long ledgerLimit() {
        return capacity.get()
                .stream()
                .filter(one -> one.resource().equals(Capacity.LEDGER))
                .mapToLong(one -> one.usage().limit())
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** Starts a span in the task's trace. */
    Span span(String name, SwarmTask task) {
        var meta = task.getMetadata();
        return tracer.start(name, TraceContext.ofUid(task.ledgerUid()),
                Map.of("swarm.task", meta.getName(), "swarm.namespace", meta.getNamespace()));
    }
}
