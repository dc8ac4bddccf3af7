package io.claudeflow.swarm.hivemind.adapter.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.hivemind.port.AnswerFormat;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.voting.Question;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares answers: two are equal if they are the same JSON, whatever the order of fields, the white space and the notation of numbers (RFC
 * 8785, but numbers keep all their digits); else if they are the same text, where the case of short texts is ignored.
 */
public final class CanonicalAnswers implements AnswerFormat {
    private static final int SHORT = 200;
    private static final ObjectReader READER = Json.MAPPER.reader()
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    @Override
    public String digest(String answer) {
        var text = answer.strip();
        try {
            return Sha256.hex("json " + canonical(READER.readTree(text)));
        } catch (JsonProcessingException e) {
            return Sha256.hex("text " + (text.length() <= SHORT ? text.toLowerCase(Locale.ROOT) : text));
        }
    }

    @Override
    public String options(Question question) {
        try {
            return Json.MAPPER.writeValueAsString(question.options());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("records of text are always JSON", e);
        }
    }

    @Override
    public @Nullable List<String> elements(String answer) {
        try {
            var array = READER.without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).readTree(answer);
            return array.isArray()
                    ? array.valueStream()
                            .map(element -> element.isTextual() ? element.asText() : element.toString())
                            .toList()
                    : null;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    @Override
    public @Nullable String field(String answer, String path) {
        try {
            var json = READER.readTree(answer);
            var value = json.has(path) ? json.path(path) : json.at("/" + path.replace('.', '/'));
            return value.isMissingNode() ? null : value.isTextual() ? value.textValue() : value.toString();
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    private static String canonical(JsonNode value) {
        if (value.isNumber()) {
            return value.decimalValue().stripTrailingZeros().toString();
        }
        if (value.isArray()) {
            var text = new StringBuilder("[");
            value.forEach(item -> text.append(canonical(item)).append(','));
            return text.append(']').toString();
        }
        if (value.isObject()) {
            var fields = new TreeMap<String, String>();
            value.properties().forEach(field -> fields.put(field.getKey(), canonical(field.getValue())));
            var text = new StringBuilder("{");
            fields.forEach((name, field) -> text.append(JsonNodeFactory.instance.textNode(name))
                    .append(':')
                    .append(field)
                    .append(','));
            return text.append('}').toString();
        }
        return value.toString();
    }
}
