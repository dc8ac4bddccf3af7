package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.mesh.gateway.ModelApi;

/** Port: a language model behind the gateway. */
public interface Model {
    /** @param spent the spent share of the tightest budget */
    record Answer(int status, String body, double spent) {}

    /** Blocks. Throws a SwarmException if the gateway cannot be reached. */
    Answer call(ModelApi api, JsonNode request);
}
