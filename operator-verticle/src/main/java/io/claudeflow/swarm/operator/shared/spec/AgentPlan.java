package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.spec.ClusterNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which SwarmAgents of a cluster to keep, create and delete.
 *
 * @param keep agents to keep and to create, by name
 * @param remove names of agents to delete
 */
public record AgentPlan(List<Agent> keep, List<String> remove) {
    public AgentPlan {
        keep = List.copyOf(keep);
        remove = List.copyOf(remove);
    }

    /**
     * An agent that the cluster operator created.
     *
     * @param running number of tasks that it runs now
     * @param drained whether the autoscaler has chosen it to go
     */
    public record Agent(String name, String type, int running, boolean drained) {}

    /**
     * Computes the plan. A new agent gets the lowest free number; of a type with too many agents, drained ones go first, then those with the
     * fewest running tasks, then those with the highest number.
     *
     * @param wanted number of agents by type
     * @param made the cluster's own agents that are not being deleted
     * @param taken names of all SwarmAgents of the namespace, including those of other owners and those being deleted
     */
    public static AgentPlan of(ClusterNames names, Map<String, Integer> wanted, Collection<Agent> made,
            Set<String> taken) {
        var byType = new TreeMap<String, List<Agent>>();
        made.forEach(agent -> byType.computeIfAbsent(agent.type(), _ -> new ArrayList<>()).add(agent));
        wanted.keySet().forEach(type -> byType.computeIfAbsent(type, _ -> new ArrayList<>()));
        var used = new HashSet<>(taken);
        var keep = new ArrayList<Agent>();
        var remove = new ArrayList<String>();
        byType.forEach((type, agents) -> {
            int count = wanted.getOrDefault(type, 0);
            agents.sort(Comparator.comparing(Agent::drained)
                    .thenComparing(Agent::running, Comparator.reverseOrder())
                    .thenComparingInt(agent -> number(agent.name())));
            keep.addAll(agents.subList(0, Math.min(count, agents.size())));
            agents.subList(Math.min(count, agents.size()), agents.size()).forEach(agent -> remove.add(agent.name()));
            for (int missing = count - agents.size(), n = 0; missing > 0; n++) {
                var name = names.agent(type, n);
                if (used.add(name)) {
                    keep.add(new Agent(name, type, 0, false));
                    missing--;
                }
            }
        });
        keep.sort(Comparator.comparing(Agent::name));
        return new AgentPlan(keep, remove);
    }

    /** The same plan, except that a surplus agent stays until the mesh operator has drained it. */
    public AgentPlan keepingUndrained(Collection<Agent> made) {
        var going = new LinkedHashSet<>(remove);
        var staying = new ArrayList<>(keep);
        for (var agent : made) {
            if (!agent.drained() && going.remove(agent.name())) {
                staying.add(agent);
            }
        }
        return new AgentPlan(staying, List.copyOf(going));
    }

    /** The number at the end of an agent's name; -1: it has none. */
    public static int number(String name) {
        var digits = name.substring(name.lastIndexOf('-') + 1);
        return digits.chars().allMatch(Character::isDigit) && digits.length() < 9 ? Integer.parseInt(digits) : -1;
    }
}
