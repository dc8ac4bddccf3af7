package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.HiveMindSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.resources.HivemindObjects;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.cluster.resources.RaftBootstrap;
import io.claudeflow.swarm.operator.cluster.resources.RaftVoters;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Deletes the volumes of replicas that were removed from the Raft group, once their pods are gone: a replica with such a volume would not
 * be let in again. Does nothing with {@code retainVolumes}. Checks once after an operator restart.
 */
final class RetiredVolumes {
    /** By the cluster's UID: the ordinal from which on all volumes are deleted. */
    private final Map<String, Integer> free = new ConcurrentHashMap<>();

    void delete(SwarmCluster cluster, ObservedResources observed, KubernetesClient client) {
        var uid = cluster.getMetadata().getUid();
        var group = RaftBootstrap.desired(cluster, observed);
        int pods = RaftVoters.pods(cluster, observed, group);
        var known = free.get(uid);
        if (known != null && known > pods && !RaftVoters.goneFrom(pods, observed)) {
            return;
        }
        if (known != null && known <= pods) {
            // The hive-mind has grown: volumes below the new number are in use, and there are none above it.
            free.put(uid, pods);
            return;
        }
        if (group.state() == RaftBootstrap.State.FOUNDING || RaftVoters.ordinals(cluster).isEmpty()
                || !RaftVoters.goneFrom(pods, observed)
                || HivemindObjects.retained(cluster)) {
            return;
        }
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        for (int ordinal = pods; ordinal < HiveMindSpec.MAX_REPLICAS; ordinal++) {
            var claim = client.persistentVolumeClaims()
                    .inNamespace(names.namespace())
                    .withName(HivemindObjects.volume(names, ordinal));
            var its = claim.get();
            if (its != null && Labels.selector(names.cluster(), Labels.HIVEMIND)
                    .entrySet()
                    .stream()
                    .allMatch(
                            label -> label.getValue().equals(its.getMetadata().getLabels().get(label.getKey())))) {
                claim.delete();
            }
        }
        free.put(uid, pods);
    }

    void forget(SwarmCluster cluster) {
        free.remove(cluster.getMetadata().getUid());
    }
}
