package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** The fields that a task has asked for. A path is a JSON pointer with a star in place of each index. */
public interface Fields {
    /** Whether the schema of the answers names this field, even if an answer lacks it. */
    boolean has(String path);

    /**
     * Converts a value to the type of its field. Returns nothing if that is impossible or ambiguous.
     *
     * @param present the value that is replaced. Its type is used if the schema names no type
     */
    Optional<JsonNode> convert(String path, JsonNode value, JsonNode present);
}
