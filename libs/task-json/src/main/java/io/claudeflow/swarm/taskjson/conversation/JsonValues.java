package io.claudeflow.swarm.taskjson.conversation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads JSON that a model or a provider has written, and that may be anything else. */
public final class JsonValues {
    private static final ObjectReader READER = Json.MAPPER.reader()
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    /** Models write line breaks into strings as they are. */
    private static final ObjectReader LENIENT = READER.with(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS);
    private static final Pattern OPENING = Pattern.compile("[{\\[]");
    private static final int MAX_OPENINGS = 16;
    private static final String FENCE = "```";

    private JsonValues() {}

    public static Optional<JsonNode> parse(String text) {
        return parse(READER, text);
    }

    private static Optional<JsonNode> parse(ObjectReader reader, String text) {
        try {
            return Optional.of(reader.readTree(text)).filter(value -> !value.isMissingNode());
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** The whole text as JSON, or the content of its only Markdown code block, or the object or list with which it ends. */
    public static Optional<JsonNode> inAnswer(String text) {
        int from = text.indexOf(FENCE) + FENCE.length();
        int to = text.lastIndexOf(FENCE);
        return parse(LENIENT, text)
                .or(() -> from <= to
                        ? parse(LENIENT, text.substring(from, to).replaceFirst("(?i)^json", ""))
                        : Optional.empty())
                .or(() -> OPENING.matcher(text)
                        .results()
                        .limit(MAX_OPENINGS)
                        .map(MatchResult::start)
                        .filter(start -> isProse(text.substring(0, start)))
                        // In the middle of a sentence, square brackets may be a citation.
                        .filter(start -> text.charAt(start) == '{' || text.substring(0, start).matches("(?s).*[:\n] *"))
                        .flatMap(start -> parse(LENIENT, text.substring(start)).stream())
                        .findFirst());
    }

    /** False if it has begun a value, of which the rest would be only a part, or has another object, which may be the answer as well. */
    private static boolean isProse(String text) {
        return text.indexOf('{') < 0
                && text.chars().filter(one -> one == '[').count() == text.chars().filter(one -> one == ']').count();
    }

    /** The message of an error, which providers nest in different ways, or else the whole body. */
    public static String errorMessage(String body) {
        return parse(body).map(json -> json.findPath("message").asText(body)).orElse(body);
    }

    /** Whether a response is the gateway's own refusal for a spent budget. OpenRouter answers 402 too. */
    public static boolean isBudgetSpent(int status, String body) {
        return status == 402 && parse(body)
                .filter(json -> json.at("/error/type").asText().equals(GatewayProtocol.BUDGET_SPENT.name()))
                .isPresent();
    }
}
