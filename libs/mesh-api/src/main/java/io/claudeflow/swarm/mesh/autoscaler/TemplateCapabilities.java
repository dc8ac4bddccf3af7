package io.claudeflow.swarm.mesh.autoscaler;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The capabilities of the agents that the autoscaler can add, whether or not there are any of them now.
 *
 * @param byType for each type that the swarm creates
 */
public record TemplateCapabilities(Map<String, List<String>> byType) {
    /** The variable in which the hive-mind gets them as JSON. */
    public static final String VARIABLE = "SWARM_TEMPLATE_CAPABILITIES";
    public static final TemplateCapabilities NONE = new TemplateCapabilities(Map.of());

    public TemplateCapabilities {
        byType = Collections.unmodifiableMap(new TreeMap<>(byType));
    }

    /**
     * The type of which a step needs more agents; absent if no new agent would match.
     *
     * @param type what the step asks for; as in the result, an empty one means any
     */
    public Optional<String> typeFor(String type, List<String> required) {
        if (required.isEmpty()) {
            return Optional.of(type);
        }
        var able = byType.entrySet()
                .stream()
                .filter(one -> (type.isEmpty() || type.equals(one.getKey())) && one.getValue().containsAll(required))
                .map(Map.Entry::getKey)
                .toList();
        return able.stream().findFirst().map(first -> able.size() == byType.size() ? type : first);
    }
}
