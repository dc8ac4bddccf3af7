package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import java.util.List;

/**
 * The warm agents of a SwarmCluster. They do not count towards {@code spec.replicas}.
 *
 * @param types the agent types that a warm agent can act as. A running pod cannot change, so these are the types whose pods match the pod of a warm
 *     agent, apart from the CPU and memory requests
 */
public record WarmAgents(int count, List<String> types) {
    public static WarmAgents of(SwarmCluster cluster) {
        var autoscaling = cluster.getSpec().autoscaling();
        if (autoscaling == null || !autoscaling.on() || autoscaling.warmAgents() == 0) {
            return new WarmAgents(0, List.of());
        }
        var types = AgentTypeAllocation.of(cluster.getSpec(), AgentTypeAllocation.ALL_RATIOS)
                .keySet()
                .stream()
                .filter(type -> !type.equals(AgentTypeAllocation.COORDINATOR)
                        && AgentSpecs.warmIsLike(cluster, type))
                .toList();
        return new WarmAgents(types.isEmpty() ? 0 : autoscaling.warmAgents(), types);
    }
}
