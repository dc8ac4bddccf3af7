package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Port: validates JSON. */
public interface Schemas {
    /** What is wrong with a value, in words for a model; empty if it fits. Throws IllegalArgumentException if the schema is invalid. */
    Optional<String> problem(JsonNode schema, JsonNode value);
}
