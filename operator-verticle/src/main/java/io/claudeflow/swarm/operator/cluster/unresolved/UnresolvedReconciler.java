package io.claudeflow.swarm.operator.cluster.unresolved;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReadAfterWriteCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.StatusWriter;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.reference.ClusterBinding;
import io.claudeflow.swarm.operator.shared.reference.ClusterIdentity;
import io.claudeflow.swarm.operator.shared.reference.ClusterResolution;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles resources of the mesh operators' kinds in the cluster operator: reports why no SwarmCluster has taken a resource, and releases
 * it when its cluster is gone. Leaves alone what a mesh operator can take. JOSDK reads the kind from the subclass's type argument.
 *
 * @param <T> SwarmAgent, SwarmTask or SwarmMemory
 * @param <S> its status
 */
public abstract class UnresolvedReconciler<T extends CustomResource<?, S>, S> implements Reconciler<T> {
    private final ClusterBinding<T, S> kind;
    private final PrimaryResourceCache<SwarmCluster> clusters;
    private final @Nullable PrimaryResourceCache<T> view;
    private final Clock clock;
    private final ReadAfterWriteCache<T> latest = new ReadAfterWriteCache<>();
    private final StatusWriter<T, S> asClusterOperator;
    private final StatusWriter<T, S> asMeshOperator;

    /**
     * Creates a reconciler.
     *
     * @param view filled with the kind's resources for another controller, or null
     */
    protected UnresolvedReconciler(ClusterBinding<T, S> kind, PrimaryResourceCache<SwarmCluster> clusters,
            @Nullable PrimaryResourceCache<T> view, Clock clock) {
        this.kind = kind;
        this.clusters = clusters;
        this.view = view;
        this.clock = clock;
        this.asClusterOperator = new StatusWriter<>(kind::empty, Labels.CLUSTER_OPERATOR, latest);
        this.asMeshOperator = new StatusWriter<>(kind::empty, Labels.MESH_OPERATOR, latest);
    }

    @Override
    public List<EventSource<?, T>> prepareEventSources(EventSourceContext<T> context) {
        var sources = new ArrayList<EventSource<?, T>>();
        var own = view;
        if (own != null) {
            sources.add(own.source(context));
        }
        var primaries = context.getPrimaryCache();
        sources.add(clusters.triggering(cluster -> dependents(primaries, ClusterIdentity.of(cluster))));
        return sources;
    }

    /** The index may lack a resource that is being updated, but its update reconciles that one anyway. */
    private Set<ResourceID> dependents(IndexerResourceCache<T> primaries, ClusterIdentity cluster) {
        return primaries.byIndex(Cache.NAMESPACE_INDEX, cluster.namespace())
                .stream()
                .filter(resource -> ClusterResolution.dependsOn(kind.clusterRef(resource), kind.boundUid(resource),
                        cluster))
                .map(ResourceID::fromResource)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public UpdateControl<T> reconcile(T cached, Context<T> context) {
        if (context.isPrimaryResourceDeleted()) {
            latest.forget(cached);
            return UpdateControl.noUpdate();
        }
        var resource = latest.of(cached);
        if (resource.isMarkedForDeletion() || kind.ended(resource)) {
            return UpdateControl.noUpdate();
        }
        var namespace = resource.getMetadata().getNamespace();
        var present = clusters.list(namespace).stream().map(ClusterIdentity::of).toList();
        var resolution = ClusterResolution.of(kind.clusterRef(resource), kind.boundUid(resource), present);
        switch (resolution) {
            case ClusterResolution.Taken _ -> {
                // The mesh operator reconciles it.
            }
            case ClusterResolution.Gone gone -> release(resource, gone, context);
            case ClusterResolution.NoCluster _,ClusterResolution.Ambiguous _ ->
                say(resource, ClusterResolution.unresolved(resolution),
                        context);
        }
        return UpdateControl.noUpdate();
    }

    private void say(T resource, ConditionState fact, Context<T> context) {
        var current = kind.conditions(resource);
        var before = Conditions.find(current, ConditionCatalog.CLUSTER_RESOLVED);
        boolean said = before.isPresent() && before.get().getStatus().equals(fact.status().word())
                && (before.get().getReason().equals(fact.reason()) && before.get().getMessage().equals(fact.message())
                        || fact.reason().equals(ConditionCatalog.NO_CLUSTER)
                                && before.get().getReason().equals(ConditionCatalog.CLUSTER_DELETED));
        if (!said) {
            var conditions = Conditions.of(List.of(fact), current, resource.getMetadata().getGeneration(),
                    clock.instant());
            asClusterOperator.writeOnVersion(resource, kind.waiting(resource, conditions), context);
        }
    }

    /**
     * Releases a resource that the mesh operator did not release while draining. Asks the API server first, because the cache may be
     * behind.
     */
    private void release(T resource, ClusterResolution.Gone gone, Context<T> context) {
        boolean alive = context.getClient()
                .resources(SwarmCluster.class)
                .inNamespace(resource.getMetadata().getNamespace())
                .list()
                .getItems()
                .stream()
                .anyMatch(cluster -> cluster.getMetadata().getUid().equals(gone.clusterUid()));
        if (alive) {
            return;
        }
        deletePod(resource, context.getClient());
        asMeshOperator.writeOnVersion(resource, kind.unbound(resource, clock.instant()), context);
    }

    /** An agent's Pod has the agent's name. Pods of agents that the cluster created are deleted with the cluster. */
    private static void deletePod(CustomResource<?, ?> resource, KubernetesClient client) {
        if (!resource.getKind().equals(ConditionCatalog.AGENT)) {
            return;
        }
        Pod pod = client.pods()
                .inNamespace(resource.getMetadata().getNamespace())
                .withName(resource.getMetadata().getName())
                .get();
        if (pod != null && Owner.controls(resource, pod)) {
            client.resource(pod).delete();
        }
    }
}
