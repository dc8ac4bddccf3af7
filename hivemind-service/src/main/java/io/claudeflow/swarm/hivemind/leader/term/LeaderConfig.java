package io.claudeflow.swarm.hivemind.leader.term;

import io.claudeflow.swarm.kit.capacity.PodHeap;
import io.claudeflow.swarm.mesh.autoscaler.TemplateCapabilities;
import java.time.Duration;

/**
 * Settings of the leader.
 *
 * @param cluster the SwarmCluster's name
 * @param lease   of each agent
 * @param reconnectTime how long after this replica's start an agent from before that start keeps its steps
 */
public record LeaderConfig(String clusterUid, String cluster, int ordinal, AgentLease lease, PodHeap heap,
        TemplateCapabilities capabilities, Duration reconnectTime) {
    /**
     * When all replicas restart, as at an upgrade, they get new addresses. The cluster's DNS may cache the old ones for 30 seconds, and an
     * agent waits up to 5 seconds between two attempts to connect.
     */
    public static final Duration RECONNECT_TIME = Duration.ofSeconds(45);
}
