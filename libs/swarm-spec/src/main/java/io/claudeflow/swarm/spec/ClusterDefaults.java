package io.claudeflow.swarm.spec;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.HiveMindSpec;
import io.claudeflow.swarm.kit.config.Durations;
import java.time.Duration;
import java.time.Instant;

/** Fields of a SwarmCluster that both operators read, with their defaults. */
public final class ClusterDefaults {
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(30);

    private ClusterDefaults() {}

    /** The number of the hive-mind's replicas. */
    public static int hivemindReplicas(SwarmCluster cluster) {
        var hiveMind = cluster.getSpec().hiveMind();
        var replicas = hiveMind == null ? null : hiveMind.replicas();
        return replicas == null ? HiveMindSpec.DEFAULT_REPLICAS : replicas;
    }

    /** When the finalizer of a cluster that is being deleted is removed at the latest. */
    public static Instant drainDeadline(SwarmCluster cluster) {
        var timeout = cluster.getSpec().drainTimeout();
        return Instant.parse(cluster.getMetadata().getDeletionTimestamp())
                .plus(timeout == null ? DRAIN_TIMEOUT : Durations.parse(timeout));
    }
}
