package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.adapter.monitoring.MonitoringSync;
import io.claudeflow.swarm.operator.cluster.adapter.volumes.UnsavedVolumes;
import io.claudeflow.swarm.operator.cluster.adapter.volumes.VolumeClaims;
import io.claudeflow.swarm.operator.cluster.certificate.Issuance;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.MeshOperators;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.cluster.resources.PodCertificate;
import io.claudeflow.swarm.operator.cluster.rollout.OutdatedPods;
import io.claudeflow.swarm.operator.cluster.status.ApplyFailure;
import io.claudeflow.swarm.operator.cluster.status.ClusterStatus;
import io.claudeflow.swarm.operator.cluster.status.DrainProgress;
import io.claudeflow.swarm.operator.cluster.upgrade.UpgradePlan;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.adapter.kube.DesiredStateCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.PodDiagnosis;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReadAfterWriteCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.Scale;
import io.claudeflow.swarm.operator.shared.adapter.kube.StatusWriter;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.claudeflow.swarm.operator.shared.retry.RetryDelay;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.PrimaryUpdateAndCacheUtils;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles SwarmClusters for the cluster operator: applies the desired objects and writes the status. */
public final class SwarmClusterReconciler implements Reconciler<SwarmCluster> {
    /** Keeps a deleted SwarmCluster until its running work is handed back or the drain timeout is over. */
    public static final String FINALIZER = "swarm.claudeflow.io/drain";

    private static final Logger LOG = LoggerFactory.getLogger(SwarmClusterReconciler.class);

    private final Images images;
    private final MeshOperators meshOperators;
    private final String ownNamespace;
    private final PrimaryResourceCache<SwarmCluster> clusters;
    private final PrimaryResourceCache<SwarmAgent> agents;
    private final MonitoringSync monitoring;
    private final EventRecorder eventRecorder;
    private final Clock clock;
    private final DesiredStateCache settled = new DesiredStateCache();
    private final SwarmCertificates certificates;
    private final Rollouts rollouts;
    private final RetiredVolumes volumes = new RetiredVolumes();
    private final VolumeClaims claims;
    private final PodPolls polls = new PodPolls();
    private final ReadAfterWriteCache<SwarmCluster> latest = new ReadAfterWriteCache<>();
    /** Backoff for failures that end without an event: a taken name, a quota, a permission, an object that another party creates. */
    private final RetryDelay pauses = new RetryDelay(System::nanoTime);
    private final StatusWriter<SwarmCluster, SwarmClusterStatus> status = new StatusWriter<>(SwarmCluster::new,
            Labels.CLUSTER_OPERATOR, latest);
    /** Agents that were deleted and are still in the cache. */
    private final Set<AgentId> leaving = ConcurrentHashMap.newKeySet();
    private @Nullable ClusterCaches caches;

    private record AgentId(String namespace, String name, String uid) {
        static AgentId of(SwarmAgent agent) {
            return new AgentId(agent.getMetadata().getNamespace(), agent.getMetadata().getName(),
                    agent.getMetadata().getUid());
        }
    }

    /**
     * Creates the reconciler.
     *
     * @param issuance how the pods of swarms get certificates
     * @param ownNamespace the operator's namespace: a SwarmCluster there gets no finalizer, because no operator would be left to remove it
     * when the namespace is deleted
     */
    public SwarmClusterReconciler(Images images, MeshOperators meshOperators, Issuance issuance, String ownNamespace,
            VolumeClaims claims, PrimaryResourceCache<SwarmCluster> clusters, PrimaryResourceCache<SwarmAgent> agents,
            MonitoringSync monitoring, EventRecorder eventRecorder, Clock clock) {
        this.images = images;
        this.meshOperators = meshOperators;
        this.ownNamespace = ownNamespace;
        this.clusters = clusters;
        this.agents = agents;
        this.monitoring = monitoring;
        this.eventRecorder = eventRecorder;
        this.claims = claims;
        this.clock = clock;
        this.certificates = new SwarmCertificates(issuance, clock);
        this.rollouts = new Rollouts(eventRecorder, clock);
    }

    @Override
    public List<EventSource<?, SwarmCluster>> prepareEventSources(EventSourceContext<SwarmCluster> context) {
        var made = new ClusterCaches(context);
        caches = made;
        var sources = made.sources();
        sources.add(clusters.source(context));
        sources.add(agents.triggering(SwarmClusterReconciler::clusterOf));
        return sources;
    }

    private static Set<ResourceID> clusterOf(SwarmAgent agent) {
        var namespace = agent.getMetadata().getNamespace();
        var names = agent.getMetadata()
                .getOwnerReferences()
                .stream()
                .filter(owner -> owner.getKind().equals("SwarmCluster"))
                .map(OwnerReference::getName)
                .collect(Collectors.toSet());
        var named = agent.getSpec().clusterRef();
        if (named != null) {
            names.add(named);
        }
        return names.stream().map(name -> new ResourceID(name, namespace)).collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public UpdateControl<SwarmCluster> reconcile(SwarmCluster cached, Context<SwarmCluster> context) {
        var cache = caches;
        if (cache == null || context.isPrimaryResourceDeleted()) {
            latest.forget(cached);
            settled.forget(cached);
            volumes.forget(cached);
            claims.forget(cached);
            pauses.end(cached.getMetadata().getUid());
            polls.end(cached.getMetadata().getUid());
            var replacement = clusters.get(cached.getMetadata().getNamespace(), cached.getMetadata().getName())
                    .filter(present -> !present.getMetadata().getUid().equals(cached.getMetadata().getUid()));
            monitoring.forget(cached, replacement.isPresent(), context.getClient());
            return UpdateControl.noUpdate();
        }
        var cluster = latest.of(cached);
        if (cluster.isMarkedForDeletion()) {
            return drain(cluster, observe(cluster, null, cache, context), context);
        }
        var held = hold(cluster, context);
        if (!certificates.wanted(cache.hivemind(held))) {
            return apply(held, null, cache, context);
        }
        var name = new ClusterNames(held.getMetadata().getNamespace(), held.getMetadata().getName()).certificate();
        return switch (certificates.apply(held, context.getClient())) {
            case ApplyResult.Unchanged<Secret>(var secret) -> certified(held, secret, cache, context);
            case ApplyResult.Written<Secret>(var secret) -> certified(held, secret, cache, context);
            case ApplyResult.Ending<Secret> _ -> UpdateControl.noUpdate();
            case ApplyResult<Secret> failed ->
                hindered(held, ApplyFailure.of(failed, "Secret", name).orElseThrow(), cache, context);
        };
    }

    /** Reports why there is no certificate; no pod is created without one. */
    private UpdateControl<SwarmCluster> hindered(SwarmCluster cluster, ApplyFailure failure, ClusterCaches cache,
            Context<SwarmCluster> context) {
        var observed = observe(cluster, null, cache, context);
        writeStatus(cluster, observed, ClusterObjects.desired(cluster, observed, images, meshOperators),
                List.of(failure), List.of(), context);
        return UpdateControl.<SwarmCluster>noUpdate().rescheduleAfter(pauses.next(cluster.getMetadata().getUid()));
    }

    private UpdateControl<SwarmCluster> certified(SwarmCluster cluster, Secret secret, ClusterCaches cache,
            Context<SwarmCluster> context) {
        var control = apply(cluster, SwarmCertificates.podCertificate(secret), cache, context);
        var renewal = Duration.between(clock.instant(), SwarmCertificates.renewal(secret));
        return control.getScheduleDelay()
                .filter(delay -> !renewal.isPositive() || delay < renewal.toMillis())
                .isPresent()
                        ? control
                        : control.rescheduleAfter(renewal.isPositive() ? renewal : RetryDelay.MIN_DELAY);
    }

    private UpdateControl<SwarmCluster> apply(SwarmCluster held, @Nullable PodCertificate certificate,
            ClusterCaches cache, Context<SwarmCluster> context) {
        var observed = observe(held, certificate, cache, context);
        var objects = ClusterObjects.desired(held, observed, images, meshOperators);
        var upgrade = UpgradePlan.of(held, objects.mesh(), observed, cache.pods(held), images,
                () -> Upgrades.fragileTask(held, context.getClient()), clock.instant());
        var applier = new ResourceApplier(held, cache, agents, settled, eventRecorder, context);
        if (!applier.applyAll(upgrade.mesh(), objects.agents())) {
            return UpdateControl.noUpdate();
        }
        var failures = new ArrayList<>(applier.failures());
        failures.addAll(Upgrades.syncTrialPods(upgrade.trialPods(), cache.pods(held), context.getClient()));
        dismiss(held, objects, applier.agentsMade(), context);
        writeReplicas(held, objects, context);
        var after = observe(held, certificate, cache, context);
        volumes.delete(held, after, context.getClient());
        var pods = cache.pods(held);
        after.statefulSets().forEach(set -> rollouts.advance(held, set, pods, context.getClient()));
        writeStatus(held, after, objects, failures, upgrade.condition().stream().toList(), context);
        var uid = held.getMetadata().getUid();
        var control = UpdateControl.<SwarmCluster>noUpdate();
        if (!failures.isEmpty()) {
            return control.rescheduleAfter(pauses.next(uid));
        }
        pauses.end(uid);
        if (upgrade.condition().isPresent() || awaitsPods(held, after, cache) || claims.pending(held)) {
            return control.rescheduleAfter(polls.next(uid, clock.instant()));
        }
        polls.end(uid);
        return control.rescheduleAfter(MonitoringSync.interval(clusters.size()));
    }

    private ObservedResources observe(SwarmCluster cluster, @Nullable PodCertificate certificate, ClusterCaches cache,
            Context<SwarmCluster> context) {
        var all = agents.list(cluster.getMetadata().getNamespace());
        var observed = cache.observe(cluster, certificate, all.stream()
                .filter(agent -> !leaving.contains(AgentId.of(agent)))
                .toList(), context.getClient());
        return observed.with(claims.sync(cluster, observed, context.getClient()));
    }

    private SwarmCluster hold(SwarmCluster cluster, Context<SwarmCluster> context) {
        if (cluster.getMetadata().getNamespace().equals(ownNamespace) || cluster.hasFinalizer(FINALIZER)) {
            return cluster;
        }
        var held = PrimaryUpdateAndCacheUtils.addFinalizerWithSSA(context.getClient(), cluster, FINALIZER,
                Labels.CLUSTER_OPERATOR);
        latest.remember(held);
        return held;
    }

    /** Deletes surplus agents. */
    private void dismiss(SwarmCluster cluster, ClusterObjects objects, int made, Context<SwarmCluster> context) {
        var namespace = cluster.getMetadata().getNamespace();
        objects.agentsToGo().forEach(name -> agents.get(namespace, name).ifPresent(agent -> {
            leaving.add(AgentId.of(agent));
            context.getClient().resource(agent).delete();
        }));
        leaving.removeIf(
                gone -> agents.get(gone.namespace(), gone.name()).map(AgentId::of).filter(gone::equals).isEmpty());
        if (made > 0 || !objects.agentsToGo().isEmpty()) {
            eventRecorder.normal(cluster, "Scaled", made + " agents were made and " + objects.agentsToGo().size()
                    + " removed; " + objects.agentsWanted() + " are wanted.");
        }
    }

    /**
     * Writes the default to {@code spec.replicas} while it is unset; tied to the resource version, so that it never overwrites a value set
     * in the meantime.
     */
    private static void writeReplicas(SwarmCluster cluster, ClusterObjects objects, Context<SwarmCluster> context) {
        if (cluster.getSpec().replicas() == null) {
            Scale.write(context.getClient(), cluster, objects.agentsWanted(), Labels.CLUSTER_OPERATOR);
        }
    }

    private void writeStatus(SwarmCluster cluster, ObservedResources observed, ClusterObjects objects,
            List<ApplyFailure> failures, List<ConditionState> upgrade, Context<SwarmCluster> context) {
        var before = cluster.getStatus() == null ? SwarmClusterStatus.NONE : cluster.getStatus();
        var now = ClusterStatus.of(cluster, observed, objects, failures, problems(cluster, observed, context),
                Stream.concat(monitoring.sync(cluster, context.getClient()).stream(), upgrade.stream()).toList(),
                clock.instant());
        if (!now.equals(ClusterStatus.ownPart(before)) && status.write(cluster, now, context)) {
            new ClusterEvents(eventRecorder).record(cluster, before, now);
        }
    }

    private List<PodProblem> problems(SwarmCluster cluster, ObservedResources observed, Context<SwarmCluster> context) {
        var cache = caches;
        if (cache == null) {
            return List.of();
        }
        var client = context.getClient();
        var sets = observed.statefulSets()
                .map(set -> PodDiagnosis.problem(set, client));
        var deployments = Stream.of(observed.operator(), observed.memoryGateway(), observed.autoscaler())
                .filter(Objects::nonNull)
                .map(PodProblem::of);
        var pods = cache.pods(cluster).stream().map(pod -> PodDiagnosis.problem(pod, client));
        return Stream.of(sets, deployments, pods)
                .flatMap(found -> found)
                .flatMap(Optional::stream)
                .filter(problem -> problem.holds(clock.instant()))
                .toList();
    }

    /** Whether pods are missing, outdated or have not started: what has to be done about them may change without an event. */
    private static boolean awaitsPods(SwarmCluster cluster, ObservedResources observed, ClusterCaches cache) {
        var pods = cache.pods(cluster);
        return observed.statefulSets().anyMatch(set -> PodProblem.lacksPods(set) || OutdatedPods.remain(set, pods))
                || pods.stream().anyMatch(PodProblem::waits);
    }

    private UpdateControl<SwarmCluster> drain(SwarmCluster cluster, ObservedResources observed,
            Context<SwarmCluster> context) {
        if (!cluster.hasFinalizer(FINALIZER)) {
            return UpdateControl.noUpdate();
        }
        return switch (DrainProgress.of(cluster, observed, clock.instant())) {
            case DrainProgress.Over over -> {
                var kept = new UnsavedVolumes(cluster, context.getClient())
                        .keep(DrainProgress.unsaved(cluster, observed), observed);
                if (!kept.isEmpty()) {
                    eventRecorder.warning(cluster, "VolumesKept",
                            "There is no complete final backup, so these stay for the next"
                                    + " SwarmCluster of this name: " + String.join(", ", kept) + ".");
                }
                LOG.atInfo()
                        .addKeyValue("cluster", cluster.getMetadata().getName())
                        .addKeyValue("why", over.why())
                        .addKeyValue("kept", kept)
                        .log("swarm cluster released");
                release(cluster, context);
                yield UpdateControl.noUpdate();
            }
            case DrainProgress.Wait wait -> {
                var objects = ClusterObjects.desired(cluster, observed, images, meshOperators);
                writeStatus(cluster, observed, objects, List.of(), List.of(), context);
                yield UpdateControl.<SwarmCluster>noUpdate().rescheduleAfter(wait.longest().plus(Duration.ofMillis(1)));
            }
        };
    }

    private static void release(SwarmCluster cluster, Context<SwarmCluster> context) {
        try {
            PrimaryUpdateAndCacheUtils.removeFinalizer(context.getClient(), cluster, FINALIZER);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }
}
