package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.cluster.resources.ObservedVolumes;
import io.claudeflow.swarm.operator.cluster.resources.PodCertificate;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Informer caches of the objects that the cluster operator creates: one watch per kind, filtered by label. Secrets are not cached, because
 * the cluster operator may not list them.
 */
final class ClusterCaches {
    private static final String SELECTOR = Labels.MANAGED_BY + "=" + Labels.CLUSTER_OPERATOR + "," + Labels.CLUSTER;

    private final Map<Class<?>, InformerEventSource<?, SwarmCluster>> caches = new LinkedHashMap<>();

    ClusterCaches(EventSourceContext<SwarmCluster> context) {
        for (var kind : List.<Class<? extends HasMetadata>>of(StatefulSet.class, Deployment.class, ConfigMap.class,
                Service.class, ServiceAccount.class, Role.class, RoleBinding.class, PodDisruptionBudget.class,
                NetworkPolicy.class, Pod.class)) {
            caches.put(kind, informer(kind, context));
        }
    }

    private static <R extends HasMetadata> InformerEventSource<R, SwarmCluster> informer(Class<R> kind,
            EventSourceContext<SwarmCluster> context) {
        return new InformerEventSource<>(InformerEventSourceConfiguration.from(kind, SwarmCluster.class)
                .withName(kind.getSimpleName())
                .withLabelSelector(SELECTOR)
                .withInformerListLimit(KubernetesClients.PAGE)
                .withNamespacesInheritedFromController()
                .withSecondaryToPrimaryMapper(ClusterCaches::cluster)
                .build(), context);
    }

    /** Maps by label, not by owner: an object of an earlier cluster of the same name blocks this one until it is gone. */
    private static Set<ResourceID> cluster(HasMetadata object) {
        var name = object.getMetadata().getLabels().get(Labels.CLUSTER);
        return name == null ? Set.of() : Set.of(new ResourceID(name, object.getMetadata().getNamespace()));
    }

    List<EventSource<?, SwarmCluster>> sources() {
        return new ArrayList<>(caches.values());
    }

    /**
     * Reads what exists. The ConfigMap of the Raft group must never be reset, so if it is missing in the cache, it is read from the API
     * server.
     */
    ObservedResources observe(SwarmCluster cluster, @Nullable PodCertificate certificate, List<SwarmAgent> agents,
            KubernetesClient client) {
        var namespace = cluster.getMetadata().getNamespace();
        var names = new ClusterNames(namespace, cluster.getMetadata().getName());
        var group = own(cluster, get(ConfigMap.class, namespace, names.group()));
        if (group == null) {
            group = own(cluster, client.configMaps().inNamespace(namespace).withName(names.group()).get());
        }
        return new ObservedResources(hivemind(cluster), group,
                own(cluster, get(Deployment.class, namespace, names.operator())),
                own(cluster, get(StatefulSet.class, namespace, names.memory())),
                own(cluster, get(Deployment.class, namespace, names.memoryGateway())),
                own(cluster, get(StatefulSet.class, namespace, names.neural())),
                own(cluster, get(Deployment.class, namespace, names.autoscaler())),
                own(cluster, get(StatefulSet.class, namespace, names.backup())),
                own(cluster, get(StatefulSet.class, namespace, names.llm())),
                own(cluster, get(Deployment.class, namespace, names.modelGateway())), certificate, agents,
                ObservedVolumes.NONE);
    }

    /**
     * Pods of the swarm's own services; the mesh operator watches those of agents and Jobs. The SDK's index keeps a pod while it is updated,
     * unlike that of the informer, but also after its label has changed.
     */
    List<Pod> pods(SwarmCluster cluster) {
        return Objects.requireNonNull(caches.get(Pod.class))
                .getSecondaryResources(cluster)
                .stream()
                .filter(pod -> cluster(pod).contains(ResourceID.fromResource(cluster)))
                .map(Pod.class::cast)
                .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    /** The hive-mind's StatefulSet, or null. */
    @Nullable
    StatefulSet hivemind(SwarmCluster cluster) {
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        return own(cluster, get(StatefulSet.class, names.namespace(), names.hivemind()));
    }

    /** The cached object, or null if there is none or the kind is not cached. */
    <R extends HasMetadata> @Nullable R get(Class<R> kind, String namespace, String name) {
        var cache = caches.get(kind);
        return cache == null
                ? null
                : cache.get(new ResourceID(name, namespace)).map(kind::cast).orElse(null);
    }

    /** Puts a written object into the cache, so that the next reconciliation sees it before the watch does. */
    <R extends HasMetadata> void written(R object, @Nullable R before) {
        @SuppressWarnings("unchecked") // keyed by class
        var cache = (InformerEventSource<R, SwarmCluster>) caches.get(object.getClass());
        if (cache != null) {
            var id = ResourceID.fromResource(object);
            if (before == null) {
                cache.handleRecentResourceCreate(id, object);
            } else {
                cache.handleRecentResourceUpdate(id, object, before);
            }
        }
    }

    private static <R extends HasMetadata> @Nullable R own(SwarmCluster cluster, @Nullable R object) {
        return object != null && Owner.controls(cluster, object) ? object : null;
    }
}
