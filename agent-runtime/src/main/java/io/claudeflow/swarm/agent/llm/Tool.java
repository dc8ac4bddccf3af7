package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.text.Sha256;
import java.util.List;
import java.util.function.Function;

/**
 * Something that a model can call.
 *
 * @param name as people know it: {@code shell}, or {@code <server>.<tool>}
 * @param schema the JSON Schema of its arguments
 * @param repeatable whether it may run again when it is unknown whether it has run
 * @param action blocks; a SwarmException becomes an error that the model is told
 */
public record Tool(String name, String description, JsonNode schema, boolean repeatable, boolean approve,
        Function<JsonNode, Result> action) {
    private static final int MAX_NAME_LENGTH = 64;
    private static final int HASH_DIGITS = 8;

    /** What a call has led to. */
    public sealed interface Result {}

    /** @param lacksMedia whether the tool has also returned content that is not text */
    public record Output(String text, boolean error, boolean lacksMedia) implements Result {
        public Output(String text, boolean error) {
            this(text, error, false);
        }
    }

    /** The results of the tasks with these UIDs will be the output. */
    public record Submitted(List<String> tasks) implements Result {}

    /** A copy that needs approval. */
    public Tool approved() {
        return new Tool(name, description, schema, repeatable, true, action);
    }

    /** OpenAI allows only 64 letters, digits, {@code _} and {@code -}. A hash keeps names apart that differ in other characters. */
    public String modelName() {
        var joined = name.replaceFirst("\\.", "_");
        var plain = joined.replaceAll("[^\\w-]", "_");
        return plain.equals(joined) && plain.length() <= MAX_NAME_LENGTH
                ? plain
                : plain.substring(0, Math.min(plain.length(), MAX_NAME_LENGTH - HASH_DIGITS - 1)) + "_"
                        + Sha256.hex(name).substring(0, HASH_DIGITS);
    }
}
