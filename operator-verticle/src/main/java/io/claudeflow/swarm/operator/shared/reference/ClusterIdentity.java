package io.claudeflow.swarm.operator.shared.reference;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;

/** The fields of a SwarmCluster that {@link ClusterResolution} needs. */
public record ClusterIdentity(String namespace, String name, String uid, boolean ending, boolean fallback) {

    public static ClusterIdentity of(SwarmCluster cluster) {
        var meta = cluster.getMetadata();
        return new ClusterIdentity(meta.getNamespace(), meta.getName(), meta.getUid(), cluster.isMarkedForDeletion(),
                meta.getLabels() != null && "true".equals(meta.getLabels().get(Labels.FALLBACK)));
    }
}
