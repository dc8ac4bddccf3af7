package io.claudeflow.swarm.operator.mesh.agent;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentStatus;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.operator.mesh.ledger.DeclaredAgents;
import io.claudeflow.swarm.operator.mesh.ledger.DrainState;
import io.claudeflow.swarm.operator.mesh.ledger.InitialSyncGate;
import io.claudeflow.swarm.operator.mesh.ledger.LedgerStateCache;
import io.claudeflow.swarm.operator.mesh.ledger.PodTerminations;
import io.claudeflow.swarm.operator.mesh.ledger.StatusWriteThrottle;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.ledger.TaskStateCache;
import io.claudeflow.swarm.operator.mesh.neural.ModelReport;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReadAfterWriteCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import io.claudeflow.swarm.operator.shared.adapter.kube.StatusWriter;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.identity.AgentKind;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.reference.AgentBinding;
import io.claudeflow.swarm.operator.shared.reference.ClusterIdentity;
import io.claudeflow.swarm.operator.shared.reference.ClusterResolution;
import io.claudeflow.swarm.operator.shared.retry.RetryDelay;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reconciles SwarmAgents for the mesh operator: creates their Pods, declares them to the ledger and writes their status. */
public final class SwarmAgentReconciler implements Reconciler<SwarmAgent> {
    /** Retry interval until the connected agents are known. */
    private static final Duration LISTENING = Duration.ofSeconds(1);

    private final SwarmAgentParts parts;
    private final AgentBinding binding = new AgentBinding();
    private final ReadAfterWriteCache<SwarmAgent> latest = new ReadAfterWriteCache<>();
    private final StatusWriter<SwarmAgent, SwarmAgentStatus> status = new StatusWriter<>(SwarmAgent::new,
            Labels.MESH_OPERATOR, latest);
    /** Backoff for failures that end without an event: a taken name, a quota, a permission. */
    private final RetryDelay pauses;
    private final UnfinishedSteps unfinished;
    private @Nullable AgentPods pods;

    public SwarmAgentReconciler(SwarmAgentParts parts) {
        this(parts, null, System::nanoTime);
    }

    /** @param pods null: the informer that {@link #prepareEventSources} creates */
    SwarmAgentReconciler(SwarmAgentParts parts, @Nullable AgentPods pods, LongSupplier nanoTime) {
        this.parts = parts;
        this.pods = pods;
        this.pauses = new RetryDelay(nanoTime);
        this.unfinished = new UnfinishedSteps(parts.declarations(), parts.ledgerState(), nanoTime);
    }

    @Override
    public List<EventSource<?, SwarmAgent>> prepareEventSources(EventSourceContext<SwarmAgent> context) {
        var informer = new AgentPodInformer(parts.swarm().cluster(), context, parts.podEnds()::gone);
        pods = informer;
        var primaries = context.getPrimaryCache();
        return List.of(informer, parts.view().source(context), parts.signals().source(context),
                parts.clusters().triggering(_ -> primaries.keys().collect(Collectors.toUnmodifiableSet())));
    }

    /** Declarations of all agents of this swarm that have a Pod. Only after start. */
    public Collection<AgentDeclaration> declarations() {
        return parts.view().list(parts.swarm().namespace()).stream().filter(this::mine).map(agent -> {
            var pod = pod(agent);
            return pod == null || pod.isMarkedForDeletion() || !Owner.controls(agent, pod)
                    ? null
                    : AgentDeclarations.of(agent, pod.getMetadata().getUid());
        }).filter(Objects::nonNull).toList();
    }

    private @Nullable Pod pod(SwarmAgent agent) {
        var cache = pods;
        return cache == null ? null : cache.of(agent);
    }

    private boolean mine(SwarmAgent agent) {
        var present = parts.clusters().list(parts.swarm().namespace()).stream().map(ClusterIdentity::of).toList();
        return ClusterResolution.of(binding.clusterRef(agent), binding.boundUid(agent),
                present) instanceof ClusterResolution.Taken taken && parts.swarm().is(taken.cluster());
    }

    @Override
    public UpdateControl<SwarmAgent> reconcile(SwarmAgent cached, Context<SwarmAgent> context) {
        var uid = cached.getMetadata().getUid();
        if (context.isPrimaryResourceDeleted()) {
            latest.forget(cached);
            parts.pacing().forget(uid);
            pauses.end(uid);
            return UpdateControl.noUpdate();
        }
        var agent = latest.of(cached);
        if (agent.isMarkedForDeletion() || !mine(agent)) {
            return UpdateControl.noUpdate();
        }
        if (parts.drain().over()) {
            return release(agent, context);
        }
        var cluster = cluster();
        if (cluster.isEmpty() || cluster.get().isMarkedForDeletion()) {
            return UpdateControl.noUpdate();
        }
        var desired = AgentPod.desired(agent, parts.swarm(), parts.images(), cluster.get().getSpec());
        var step = PodAction.of(agent, desired, pod(agent));
        String refusal = null;
        boolean held = false;
        if (step instanceof PodAction.Create create) {
            switch (create(agent, create.desired(), context.getClient())) {
                case ApplyResult.Written<Pod> written -> step = new PodAction.Keep(written.object());
                case ApplyResult.Unchanged<Pod> there -> step = PodAction.of(agent, desired, there.object());
                case ApplyResult.NameTaken<Pod> _,ApplyResult.Former<Pod> _ -> step = new PodAction.Foreign();
                case ApplyResult.Refused<Pod> refused -> refusal = refused.words();
                case ApplyResult.Awaited<Pod> awaited -> refusal = awaited.words();
                case ApplyResult.Ending<Pod> _ -> {
                    return UpdateControl.noUpdate();
                }
            }
        } else if (step instanceof PodAction.Replace replace) {
            held = !replace.failed() && unfinished.keepPodOf(uid);
            if (held) {
                step = new PodAction.Keep(replace.pod());
            } else {
                context.getClient().resource(replace.pod()).delete();
            }
        }
        // The status comes first: without a hive-mind, telling the ledger fails, and the reconciliation is repeated.
        var control = report(agent, step, refusal, context);
        tellLedger(agent, step);
        return held ? control.rescheduleAfter(UnfinishedSteps.INTERVAL) : control;
    }

    private Optional<SwarmCluster> cluster() {
        return parts.clusters().get(parts.swarm().namespace(), parts.swarm().cluster());
    }

    private ApplyResult<Pod> create(SwarmAgent agent, Pod desired, KubernetesClient client) {
        try {
            var made = client.resource(desired).create();
            var cache = pods;
            if (cache != null) {
                cache.made(made);
            }
            return new ApplyResult.Written<>(made);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                return ApplyResult.of(e);
            }
            var there = client.resource(desired).get();
            if (there == null) {
                throw e;
            }
            boolean former = there.getMetadata()
                    .getOwnerReferences()
                    .stream()
                    .anyMatch(owner -> owner.getKind().equals(agent.getKind()));
            return former ? new ApplyResult.Unchanged<>(there) : new ApplyResult.NameTaken<>();
        }
    }

    /** A terminating Pod keeps its declaration, because the agent may still hand back its work; {@link PodTerminations} reports its end. */
    private void tellLedger(SwarmAgent agent, PodAction step) {
        if (step instanceof PodAction.Keep keep) {
            withLedger(() -> parts.declarations().one(AgentDeclarations.of(agent, keep.pod().getMetadata().getUid())));
        }
    }

    /** Skipped while the gate is closed: the complete list covers this agent. */
    private void withLedger(Runnable action) {
        if (parts.gate().open()) {
            action.run();
        }
    }

    private UpdateControl<SwarmAgent> report(SwarmAgent agent, PodAction step, @Nullable String refusal,
            Context<SwarmAgent> context) {
        var uid = agent.getMetadata().getUid();
        var seen = new AgentStatus.Seen(parts.ledgerState().connected().contains(uid),
                parts.ledgerState().ofOtherRelease().contains(uid),
                parts.states().runningOn(agent.getMetadata().getName()),
                parts.clusters()
                        .get(parts.swarm().namespace(), parts.swarm().cluster())
                        .filter(_ -> !agent.getSpec().neuralModels().isEmpty())
                        .map(cluster -> parts.models().apply(cluster).of(agent)),
                cluster().flatMap(cluster -> new LanguageModels(cluster.getSpec()).problem(agent.getSpec())));
        var now = AgentStatus.of(agent, parts.swarm(), step, refusal, seen, parts.clock().instant());
        var control = UpdateControl.<SwarmAgent>noUpdate();
        if (now.phase() == SwarmAgentStatus.Phase.DISCONNECTED && !parts.ledgerState().complete()) {
            return control.rescheduleAfter(LISTENING);
        }
        if (!now.equals(agent.getStatus())) {
            var wait = parts.pacing().next(uid, urgent(agent.getStatus(), now));
            if (!wait.isZero()) {
                return control.rescheduleAfter(wait.plusMillis(1));
            }
            if (agent.getStatus() == null || agent.getStatus().clusterUid() == null
                    ? status.writeOnVersion(agent, now, context)
                    : status.write(agent, now, context)) {
                record(agent, now);
            }
        }
        if (refusal != null || step instanceof PodAction.Foreign) {
            return control.rescheduleAfter(pauses.next(uid));
        }
        pauses.end(uid);
        var time = parts.clock().instant();
        AgentStatus.problem(step)
                .flatMap(problem -> problem.next(time))
                .ifPresent(next -> control.rescheduleAfter(Duration.between(time, next).plusMillis(1)));
        return control;
    }

    private static boolean urgent(@Nullable SwarmAgentStatus before, SwarmAgentStatus now) {
        return before == null || !before.withoutRunning().equals(now.withoutRunning());
    }

    private void record(SwarmAgent agent, SwarmAgentStatus now) {
        var phase = agent.getStatus() == null ? null : agent.getStatus().phase();
        if (now.phase() == phase || now.phase() == null) {
            return;
        }
        switch (now.phase()) {
            case CONNECTED ->
                parts.eventRecorder().normal(agent, "Connected", "It has an open stream to the hive-mind.");
            case DISCONNECTED -> parts.eventRecorder().warning(agent, "Disconnected", readyMessage(now));
            case FAILED -> parts.eventRecorder().warning(agent, "Failed", readyMessage(now));
            case PENDING, STARTING, DRAINING -> {
                // Transitional phases have no Event.
            }
        }
    }

    private static String readyMessage(SwarmAgentStatus status) {
        return Conditions.find(status.conditions(), ConditionCatalog.READY).orElseThrow().getMessage();
    }

    /** End of the swarm: an agent that the cluster did not create stays, without a Pod, so that another swarm can take it. */
    private UpdateControl<SwarmAgent> release(SwarmAgent agent, Context<SwarmAgent> context) {
        if (AgentKind.of(agent) != AgentKind.JOINED || binding.boundUid(agent) == null) {
            return UpdateControl.noUpdate();
        }
        var pod = pod(agent);
        if (pod != null && Owner.controls(agent, pod) && !pod.isMarkedForDeletion()) {
            context.getClient().resource(pod).delete();
        }
        status.writeOnVersion(agent, binding.unbound(agent, parts.clock().instant()), context);
        return UpdateControl.noUpdate();
    }

    /** Dependencies of the reconciler. */
    public record SwarmAgentParts(SwarmId swarm, Images images, PrimaryResourceCache<SwarmCluster> clusters,
            PrimaryResourceCache<SwarmAgent> view, ReconcileTriggers<SwarmAgent> signals,
            LedgerStateCache ledgerState, Function<SwarmCluster, ModelReport> models,
            TaskStateCache states,
            DeclaredAgents declarations,
            InitialSyncGate gate, PodTerminations podEnds, DrainState drain, StatusWriteThrottle pacing,
            EventRecorder eventRecorder,
            Clock clock) {}
}
