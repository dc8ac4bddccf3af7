package io.claudeflow.swarm.mesh.hivemind;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the agents that may run a step, and those that are preferred.
 *
 * @param agentType      only agents of that type; null: any
 * @param capabilities   the agent must have all of them
 * @param specialization words for which an agent is preferred; not required
 * @param selector       labels that the agent must have; the key {@code name} selects by agent name
 */
public record Matching(@Nullable String agentType, List<String> capabilities, List<String> specialization,
        Map<String, String> selector) {
    public static final Matching ANY = new Matching(null, List.of(), List.of(), Map.of());
    /** The key of a selector that selects by agent name. */
    private static final String NAME = "name";

    public Matching {
        capabilities = List.copyOf(capabilities);
        specialization = List.copyOf(specialization);
        // Sorted, so that equal specs have the same serialised bytes in every JVM.
        selector = Collections.unmodifiableMap(new TreeMap<>(selector));
    }

    /**
     * The matching of a submitted task. Agents that are specialized in a required capability are preferred.
     *
     * @param agentType null or empty: any
     * @param labels    those that the agent must have
     * @param name      the one agent that may run the task; null: any
     */
    public static Matching of(@Nullable String agentType, List<String> capabilities, Map<String, String> labels,
            @Nullable String name) {
        var type = agentType == null || agentType.isEmpty() ? null : agentType;
        if (type == null && capabilities.isEmpty() && labels.isEmpty() && name == null) {
            return ANY;
        }
        var matching = new Matching(type, capabilities, List.of(), labels).preferring(capabilities);
        return name == null ? matching : matching.named(name);
    }

    /** A copy that also prefers agents with one of these specializations. */
    public Matching preferring(Collection<String> words) {
        return new Matching(agentType, capabilities,
                Stream.concat(specialization.stream(), words.stream()).distinct().toList(), selector);
    }

    /**
     * Completes a short name in the selector: {@code coder-1} means {@code <cluster>-coder-1}, unless an agent is called {@code coder-1}.
     *
     * @param exists whether there is an agent of that name
     */
    public Matching withFullName(String cluster, Predicate<String> exists) {
        var name = selector.get(NAME);
        return name == null || exists.test(name) || !exists.test(cluster + "-" + name)
                ? this
                : named(cluster + "-" + name);
    }

    private Matching named(String name) {
        var named = new HashMap<>(selector);
        named.put(NAME, name);
        return new Matching(agentType, capabilities, specialization, named);
    }
}
