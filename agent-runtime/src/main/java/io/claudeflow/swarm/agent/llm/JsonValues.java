package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.claudeflow.swarm.kit.bus.Json;
import java.util.Optional;

/** Reads JSON that a model or a provider has written, and that may be anything else. */
public final class JsonValues {
    private static final ObjectReader READER = Json.MAPPER.reader()
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    private static final String FENCE = "```";

    private JsonValues() {}

    public static Optional<JsonNode> parse(String text) {
        try {
            return Optional.of(READER.readTree(text)).filter(value -> !value.isMissingNode());
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** The whole text as JSON, or else the content of its only Markdown code block. */
    static Optional<JsonNode> inAnswer(String text) {
        var parts = text.split(FENCE, -1);
        return parse(text).or(() -> parts.length == 3 ? parse(parts[1].replaceFirst("^json", "")) : Optional.empty());
    }

    /** The message of an error in the shape of OpenAI and Anthropic, or else the whole body. */
    public static String errorMessage(String body) {
        return parse(body).map(json -> json.at("/error/message").asText(body)).orElse(body);
    }
}
