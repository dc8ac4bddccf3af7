package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.operator.shared.identity.ClusterNames;
import io.claudeflow.swarm.operator.shared.reference.ClusterIdentity;

/**
 * Identifies the SwarmCluster that a mesh operator works for, by UID: a later one of the same name is another one.
 *
 * @param authorities fingerprint of the CA certificates that its pods trust; empty: no certificates, no TLS
 */
public record SwarmId(String namespace, String cluster, String clusterUid, String authorities) {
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
