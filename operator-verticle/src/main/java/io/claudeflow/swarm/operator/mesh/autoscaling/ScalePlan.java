package io.claudeflow.swarm.operator.mesh.autoscaling;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.operator.shared.spec.AgentPlan;
import io.claudeflow.swarm.operator.shared.spec.AgentTypeAllocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Which agents a size has too many. They are cordoned first, and the size follows as they become idle, in the ratios at every step.
 *
 * @param agents those that the cluster has made
 */
public record ScalePlan(SwarmClusterSpec spec, List<SwarmAgent> agents) {
    /** Keeps the status small. */
    private static final int MAX_REMOVED_AT_ONCE = 200;

    /** By type, the smallest sizes up to that one that have one agent of it, two, and so on. */
    public Map<String, List<Integer>> firstSizes(int most) {
        var first = new HashMap<String, List<Integer>>();
        for (int size = 1; size <= Math.min(most, AgentTypeAllocation.ALL_RATIOS); size++) {
            for (var type : AgentTypeAllocation.of(spec, size).entrySet()) {
                var sizes = first.computeIfAbsent(type.getKey(), _ -> new ArrayList<>());
                while (sizes.size() < type.getValue()) {
                    sizes.add(size);
                }
            }
        }
        return first;
    }

    /** The coordinators of a tree and the hub of a star get no steps that others can do. */
    public int reserves() {
        int coordinators = (int) agents.stream()
                .filter(agent -> agent.getSpec().type().equals(AgentTypeAllocation.COORDINATOR))
                .count();
        return switch (spec.topology()) {
            case HIERARCHICAL -> coordinators < agents.size() ? coordinators : 0;
            case STAR -> agents.size() > 1 ? 1 : 0;
            case MESH, RING -> 0;
        };
    }

    /** Of each type the last ones in that order, and among equals those with the highest numbers. */
    public List<SwarmAgent> surplus(int size, Comparator<SwarmAgent> order) {
        var room = new HashMap<>(AgentTypeAllocation.of(spec, Math.max(size, agents.size() - MAX_REMOVED_AT_ONCE)));
        var surplus = new ArrayList<SwarmAgent>();
        for (var agent : agents.stream()
                .sorted(order.thenComparing(one -> AgentPlan.number(one.getMetadata().getName())))
                .toList()) {
            if (room.merge(agent.getSpec().type(), -1, Integer::sum) < 0) {
                surplus.add(agent);
            }
        }
        return surplus;
    }

    /** The size nearest to the desired one that costs none but these agents. */
    public int reachable(int size, int desired, List<SwarmAgent> drained) {
        var staying = new HashMap<String, Integer>();
        agents.forEach(agent -> staying.merge(agent.getSpec().type(), 1, Integer::sum));
        drained.forEach(agent -> staying.merge(agent.getSpec().type(), -1, Integer::sum));
        return IntStream.iterate(desired, next -> next != size, next -> next + Integer.signum(size - desired))
                .filter(next -> {
                    var wanted = AgentTypeAllocation.of(spec, next);
                    return staying.entrySet()
                            .stream()
                            .allMatch(type -> type.getValue() <= wanted.getOrDefault(type.getKey(), 0));
                })
                .findFirst()
                .orElse(size);
    }
}
