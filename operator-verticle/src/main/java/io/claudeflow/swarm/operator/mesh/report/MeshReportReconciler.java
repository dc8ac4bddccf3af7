package io.claudeflow.swarm.operator.mesh.report;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus;
import io.claudeflow.swarm.kit.capacity.LiveHeap;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.AvoidedAgent;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.DrainSwarm;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Encryption;
import io.claudeflow.swarm.operator.mesh.decision.DecisionEvents;
import io.claudeflow.swarm.operator.mesh.ledger.DrainState;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.ledger.InitialSyncGate;
import io.claudeflow.swarm.operator.mesh.ledger.LedgerStateCache;
import io.claudeflow.swarm.operator.mesh.ledger.StatusWriteThrottle;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.neural.ModelReport;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReadAfterWriteCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import io.claudeflow.swarm.operator.shared.adapter.kube.StatusWriter;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.spec.ClusterDefaults;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the mesh operator's part of the SwarmCluster's status, sends its settings to the ledger, and drains the swarm on deletion. */
public final class MeshReportReconciler implements Reconciler<SwarmCluster> {
    private static final Logger LOG = LoggerFactory.getLogger(MeshReportReconciler.class);
    /** The drain ends this long before the cluster operator's deadline, so that there is time left to release tasks. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    /** No event says that this process's heap has grown. */
    private static final Duration HEAP_CHECK_INTERVAL = Duration.ofSeconds(30);

    private final MeshReportParts parts;
    private final ClusterSettingsSync settingsSync;
    private final ReadAfterWriteCache<SwarmCluster> latest = new ReadAfterWriteCache<>();
    private final StatusWriter<SwarmCluster, SwarmClusterStatus> status = new StatusWriter<>(SwarmCluster::new,
            Labels.MESH_OPERATOR, latest);
    private final DecisionEvents decisions;
    private volatile boolean drainSent;
    private List<AvoidedAgent> announced = List.of();

    public MeshReportReconciler(MeshReportParts parts) {
        this.parts = parts;
        this.settingsSync = new ClusterSettingsSync(parts.hivemind(), parts.gate());
        this.decisions = new DecisionEvents(parts.eventRecorder());
    }

    @Override
    public List<EventSource<?, SwarmCluster>> prepareEventSources(EventSourceContext<SwarmCluster> context) {
        var own = Set.of(new ResourceID(parts.swarm().cluster(), parts.swarm().namespace()));
        return List.of(parts.clusters().source(context), parts.signals().source(context),
                parts.agents().triggering(_ -> own), parts.tasks()
                        .triggering(_ -> parts.drain().over()
                                ? own
                                : Set.of()));
    }

    @Override
    public UpdateControl<SwarmCluster> reconcile(SwarmCluster cached, Context<SwarmCluster> context) {
        if (context.isPrimaryResourceDeleted() || !parts.swarm().is(cached)) {
            return UpdateControl.noUpdate();
        }
        var cluster = latest.of(cached);
        var control = UpdateControl.<SwarmCluster>noUpdate().rescheduleAfter(HEAP_CHECK_INTERVAL);
        if (cluster.isMarkedForDeletion()) {
            var left = Duration.between(parts.clock().instant(), ClusterDefaults.drainDeadline(cluster).minus(MARGIN));
            drain(left);
            if (left.isPositive()) {
                control.rescheduleAfter(left.plusMillis(1));
            }
        }
        boolean told = cluster.isMarkedForDeletion() || settingsSync.tell(cluster);
        var wait = report(cluster, context);
        if (!told) {
            control.rescheduleAfter(RETRY_DELAY);
        } else if (!wait.isZero()) {
            control.rescheduleAfter(wait.plusMillis(1));
        }
        return control;
    }

    /** The part of an agent's status that the swarm's report depends on. */
    public static Object matter(SwarmAgent agent) {
        return agent.getStatus() == null
                ? ""
                : agent.getStatus().clusterUid() + MeshReport.failure(agent);
    }

    private void drain(Duration left) {
        if (left.isPositive() && !drainSent && parts.gate().open()) {
            try {
                parts.hivemind()
                        .ask(new DrainSwarm(left, "the SwarmCluster was deleted"),
                                TraceContext.ofUid(parts.swarm().clusterUid()));
                drainSent = true;
            } catch (SwarmException e) {
                LOG.atWarn().setCause(e).log("the hive-mind does not take the order to drain");
            }
        }
        boolean drained = parts.ledgerState()
                .state()
                .map(state -> state.drain() == SwarmState.Drain.DRAINED)
                .orElse(false);
        if (drained || !left.isPositive()) {
            parts.drain().end();
        }
    }

    private Duration report(SwarmCluster cluster, Context<SwarmCluster> context) {
        parts.ledgerState().state().ifPresent(state -> {
            decisions.tell(cluster, state.decisions());
            announce(cluster, state.avoided());
        });
        var namespace = parts.swarm().namespace();
        var models = parts.models().apply(cluster);
        var seen = new MeshReport.Seen(parts.ledgerState().state(), parts.ledgerState().fresh(),
                parts.ledgerState().cutOff(),
                parts.ledgerState().connected(),
                parts.drain().over() && released(namespace), parts.encryption().get(), parts.memory().get(),
                Stream.concat(models.ofCluster().stream(), models.ofProviders().stream()).toList(),
                parts.backups().apply(cluster), LiveHeap.usage());
        var now = MeshReport.of(cluster, seen, parts.agents().list(namespace), parts.swarm(), parts.clock().instant());
        var before = MeshReport.ownPart(cluster.getStatus());
        if (before.mesh() != null && !parts.ledgerState().complete() && !cluster.isMarkedForDeletion()) {
            return RETRY_DELAY;
        }
        if (now.equals(before)) {
            return Duration.ZERO;
        }
        var wait = parts.pacing().next(parts.swarm().clusterUid(), MeshReport.transition(before, now));
        if (wait.isZero() && status.write(cluster, now, context)) {
            record(cluster, before, now);
        }
        return wait;
    }

    private synchronized void announce(SwarmCluster cluster, List<AvoidedAgent> avoided) {
        for (var one : avoided) {
            if (!announced.contains(one)) {
                parts.eventRecorder()
                        .once(cluster, true, "AgentAvoided", one.sentence(), parts.clock().instant(), one.id());
            }
        }
        announced = avoided;
    }

    private boolean released(String namespace) {
        return parts.tasks().list(namespace).stream().noneMatch(task -> {
            var its = task.getStatus();
            return its != null && parts.swarm().clusterUid().equals(its.clusterUid())
                    && (its.phase() == null || !its.phase().terminal());
        });
    }

    private void record(SwarmCluster cluster, SwarmClusterStatus before, SwarmClusterStatus now) {
        var was = before.mesh() == null ? null : before.mesh().leader();
        var is = now.mesh() == null ? null : now.mesh().leader();
        if (!Objects.equals(was, is)) {
            if (is == null) {
                parts.eventRecorder()
                        .warning(cluster, "LeaderLost",
                                parts.ledgerState().cutOff()
                                        ? "The mesh operator reaches no replica of the hive-mind."
                                        : "The hive-mind has no leader.");
            } else {
                parts.eventRecorder().normal(cluster, "LeaderChanged", is + " leads the hive-mind.");
            }
        }
        var queen = now.mesh() == null ? null : now.mesh().queen();
        if (queen != null && before.mesh() != null && !queen.equals(before.mesh().queen())) {
            parts.eventRecorder().normal(cluster, "QueenChanged", queen + " is queen.");
        }
    }

    /** Dependencies of the reconciler. */
    public record MeshReportParts(SwarmId swarm, PrimaryResourceCache<SwarmCluster> clusters,
            PrimaryResourceCache<SwarmAgent> agents,
            PrimaryResourceCache<SwarmTask> tasks, ReconcileTriggers<SwarmCluster> signals, HivemindClient hivemind,
            LedgerStateCache ledgerState,
            Supplier<Optional<Encryption>> encryption, Supplier<List<ConditionState>> memory,
            Function<SwarmCluster, ModelReport> models,
            Function<SwarmCluster, BackupView> backups, InitialSyncGate gate,
            DrainState drain,
            StatusWriteThrottle pacing,
            EventRecorder eventRecorder, Clock clock) {}
}
