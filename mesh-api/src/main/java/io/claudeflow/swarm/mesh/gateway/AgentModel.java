package io.claudeflow.swarm.mesh.gateway;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's language model, and what its system prompt says about the agent.
 *
 * @param context the size of the model's context in tokens; null: unknown
 */
public record AgentModel(Choice choice, @Nullable Integer context, @Nullable String instructions,
        List<String> specialization, @Nullable String cognitivePattern) {
    public AgentModel {
        specialization = List.copyOf(specialization);
    }

    /**
     * What the gateway puts into the agent's requests.
     *
     * @param provider a key of {@link GatewayConfig#providers}
     * @param model null: the one that the request names
     * @param options a JSON object with default fields for the requests of {@code api}; null: none
     */
    public record Choice(String provider, @Nullable String model, ModelApi api, @Nullable String options) {}
}
