package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.operator.shared.reference.ClusterIdentity;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

/**
 * Identifies the SwarmCluster that a mesh operator works for, by UID: a later one of the same name is another one.
 *
 * @param authorities fingerprint of the CA certificates that its pods trust; empty: no certificates, no TLS
 */
public record SwarmId(String namespace, String cluster, String clusterUid, String authorities) {
    /** Names the SwarmCluster as the owner of an object. */
    public OwnerReference owner() {
        return new OwnerReferenceBuilder().withApiVersion(HasMetadata.getApiVersion(SwarmCluster.class))
                .withKind(HasMetadata.getKind(SwarmCluster.class))
                .withName(cluster)
                .withUid(clusterUid)
                .build();
    }

    public boolean secured() {
        return !authorities.isEmpty();
    }

    public boolean is(ClusterIdentity fact) {
        return fact.uid().equals(clusterUid);
    }

    public boolean is(SwarmCluster other) {
        return clusterUid.equals(other.getMetadata().getUid());
    }

    public ClusterNames names() {
        return new ClusterNames(namespace, cluster);
    }
}
