package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a step requires of an agent. Steps with equal requirements share one queue.
 *
 * @param type         the agent's type; null: any type
 * @param capabilities the capabilities that the agent must all have
 * @param selector     labels the agent carries; the key {@code name} selects by name
 * @param preferred    words that make an agent preferred
 * @param avoided      pods of agents that get the step only if no other agent matches
 * @param gathers      whether the step gathers results, and so goes to a reserve agent first if one matches
 * @param conversation whether it is a conversation without a shell
 */
public record AgentRequirements(@Nullable String type, Set<String> capabilities, Map<String, String> selector,
        Set<String> preferred,
        boolean gathers, Set<String> avoided, boolean conversation) {
    /** The value of {@link #name} for steps that do not select an agent by name. */
    static final String NO_NAME = "";
    private static final String NAME = "name";

    public AgentRequirements {
        capabilities = Set.copyOf(capabilities);
        selector = Map.copyOf(selector);
        preferred = Set.copyOf(preferred);
    }

    /** The requirements of a step with that spec. */
    public static AgentRequirements of(TaskSpec spec, boolean gathers) {
        return of(spec.matching(), gathers, spec.onlyConverses(""));
    }

    /** The requirements of the step with that path in a task with that spec. */
    static AgentRequirements ofStep(TaskSpec spec, String path) {
        return of(spec.at(path).matching(), spec.workflow().gathers(path), spec.onlyConverses(path));
    }

    private static AgentRequirements of(Matching matching, boolean gathers, boolean conversation) {
        var preferred = new HashSet<>(matching.specialization());
        preferred.addAll(matching.capabilities());
        return new AgentRequirements(matching.agentType(), Set.copyOf(matching.capabilities()), matching.selector(),
                preferred, gathers, Set.of(), conversation);
    }

    /** The same requirements, restricted to one agent or team. */
    AgentRequirements by(String agentOrTeam) {
        var restricted = new HashMap<>(selector);
        restricted.put(NAME, agentOrTeam);
        return new AgentRequirements(type, capabilities, restricted, preferred, gathers, avoided, conversation);
    }

    AgentRequirements avoiding(Set<String> pods) {
        return pods.equals(avoided)
                ? this
                : new AgentRequirements(type, capabilities, selector, preferred, gathers, pods, conversation);
    }

    /** The name of the agent or team that the selector asks for; empty if it asks for none. */
    public String name() {
        return selector.getOrDefault(NAME, NO_NAME);
    }

    /** The labels that the selector asks for, without the name. */
    Map<String, String> labels() {
        return selector.entrySet()
                .stream()
                .filter(wanted -> !wanted.getKey().equals(NAME))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Whether that agent matches, its name included if one is selected. */
    public boolean means(Agent agent) {
        return admits(agent.declaration()) && (name().isEmpty() || name().equals(agent.name()));
    }

    /** Whether that agent matches, apart from its name. */
    public boolean admits(AgentDeclaration agent) {
        if (type != null && !agent.actsAs(type) || !agent.capabilities().containsAll(capabilities)) {
            return false;
        }
        return selector.entrySet()
                .stream()
                .allMatch(wanted -> wanted.getKey().equals(NAME)
                        || wanted.getValue().equals(agent.labels().get(wanted.getKey())));
    }

    /**
     * All names that select an agent: the empty one, its full name, its teams and, since agents that the cluster created are called
     * {@code <cluster>-<type>-<n>}, also {@code <type>-<n>}.
     */
    static List<String> names(String agent, String cluster, PlacementPreference place) {
        var names = new ArrayList<>(List.of(NO_NAME, agent));
        var prefix = cluster + "-";
        if (agent.startsWith(prefix)) {
            names.add(agent.substring(prefix.length()));
        }
        names.addAll(place.teams());
        return names;
    }

    /** How many of the preferred words are in the agent's specialization. A warm agent gets -1, so it ranks below all others. */
    int fitness(AgentDeclaration agent) {
        if (agent.warm()) {
            return -1;
        }
        int shared = 0;
        for (var word : agent.specialization()) {
            if (preferred.contains(word)) {
                shared++;
            }
        }
        return shared;
    }
}
