package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Optional;

/** Port: validates JSON. The methods throw IllegalArgumentException if the schema is invalid. */
public interface Schemas {
    /**
     * @param pointer the JSON pointer of the value that breaks a rule
     * @param keyword the rule, such as {@code minimum}
     * @param needsStructure whether the rule asks for an object or an array in the value's place
     */
    record Violation(String pointer, String keyword, String message, boolean needsStructure) {}

    /** Only throws if the schema is invalid. */
    default void requireValid(JsonNode schema) {
        var _ = problem(schema, JsonNodeFactory.instance.objectNode());
    }

    /** What is wrong with a value, in words for a model; empty if it fits. */
    Optional<String> problem(JsonNode schema, JsonNode value);

    /** The rules that a value breaks. An object or an array is not listed merely because it contains such a value. */
    List<Violation> violations(JsonNode schema, JsonNode value);

    /** Whether an answer that does not fit may still be the result, if the model cannot correct it. */
    default boolean tolerates(JsonNode schema, JsonNode answer) {
        return false;
    }
}
