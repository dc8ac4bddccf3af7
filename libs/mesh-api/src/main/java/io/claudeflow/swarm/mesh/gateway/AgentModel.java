package io.claudeflow.swarm.mesh.gateway;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent's language model, and what its system prompt says about the agent.
 *
 * @param context the size of the model's context in tokens; null: unknown
 * @param takesPdf null: no
 */
public record AgentModel(Choice choice, @Nullable Integer context, @Nullable String instructions,
        List<String> specialization, @Nullable String cognitivePattern, @Nullable Boolean takesPdf) {
    public AgentModel {
        specialization = List.copyOf(specialization);
    }

    /** The same agent with the model that a task has selected. */
    public AgentModel using(AgentModel named) {
        return new AgentModel(named.choice, named.context, instructions, specialization, cognitivePattern,
                named.takesPdf);
    }

    /**
     * What the gateway puts into the agent's requests.
     *
     * @param provider a key of {@link GatewayConfig#providers}
     * @param model null: the one that the request names
     * @param options a JSON object with default fields for the requests of {@code api}; null: none
     */
    public record Choice(String provider, @Nullable String model, ModelApi api, @Nullable String options,
            List<Fallback> fallbacks) {
        public Choice {
            // A stored conversation or the pod of an agent may have been written without this field.
            fallbacks = fallbacks == null ? List.of() : List.copyOf(fallbacks);
        }

        /** This choice, and then one for each fallback. */
        public List<Choice> withFallbacks() {
            return Stream
                    .concat(Stream.of(this),
                            fallbacks.stream()
                                    .map(other -> new Choice(other.provider(), other.model(), api, options, List.of())))
                    .toList();
        }
    }

    /** Another provider with the same API. */
    public record Fallback(String provider, @Nullable String model) {}
}
