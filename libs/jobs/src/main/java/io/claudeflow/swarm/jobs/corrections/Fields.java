package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** What a task has asked for. A path is a JSON pointer with a star in place of each index. */
public interface Fields {
    /** Whether the schema of the answers names this field, even if an answer lacks it. */
    boolean has(String path);

    /**
     * Returns the value in the type of its field; empty if it has no such form, or several.
     *
     * @param present the value that it replaces, whose type counts if the schema names none
     */
    Optional<JsonNode> convert(String path, JsonNode value, JsonNode present);
}
