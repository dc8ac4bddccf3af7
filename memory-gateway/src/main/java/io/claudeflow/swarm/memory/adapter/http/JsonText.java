package io.claudeflow.swarm.memory.adapter.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.JsonTree;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON without loss of digits, because numbers are kept as text. Also deserializes fields of records. */
final class JsonText extends JsonDeserializer<JsonNode> {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(Integer.MAX_VALUE).build())
            .build();
    private static final ObjectWriter WRITER = Json.MAPPER.writer()
            .with(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8);
    private static final int MAX_DIGITS = 1_000;

    /** Reads the value at which a parser stands, and leaves the parser at the value's end. */
    private interface Reading<T> {
        T of(JsonParser parser) throws IOException;
    }

    /** Reads exactly one value. Throws Invalid, with the reason and the position. */
    static JsonNode read(String what, byte[] bytes) {
        return read(what, bytes, JsonText::tree);
    }

    /** Checks JSON without keeping it. Throws as {@link #read} does. */
    static void require(String what, byte[] bytes) {
        // Jackson would guess another encoding from zero bytes at the beginning; readers of application/json do not.
        for (int i = 0; i < Math.min(4, bytes.length); i++) {
            if (bytes[i] == 0) {
                throw new SwarmException(ErrorCode.INVALID,
                        what + " is not JSON: it has zero bytes, as UTF-16 does; save it as UTF-8");
            }
        }
        read(what, bytes, JsonParser::skipChildren);
    }

    private static <T> T read(String what, byte[] bytes, Reading<T> reading) {
        try (var parser = JSON.createParser(bytes)) {
            if (parser.nextToken() == null) {
                throw new SwarmException(ErrorCode.INVALID, what + " is empty");
            }
            var read = reading.of(parser);
            if (parser.nextToken() != null) {
                throw wrong(what, "there is more after its end", parser.currentTokenLocation(), null);
            }
            return read;
        } catch (JsonProcessingException e) {
            throw wrong(what, e.getOriginalMessage(), e.getLocation(), e);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, what + " is not JSON: " + e.getMessage(), e);
        }
    }

    static byte[] bytes(JsonNode node) {
        try {
            return WRITER.writeValueAsBytes(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree is not JSON", e);
        }
    }

    /** Empty: the node is not a number. Throws Invalid for numbers that are too long to calculate with. */
    static Optional<BigDecimal> number(JsonNode node) {
        if (!(node instanceof POJONode raw)) {
            return Optional.empty();
        }
        var digits = String.valueOf(((RawValue) raw.getPojo()).rawValue());
        try {
            var number = digits.length() > MAX_DIGITS ? null : new BigDecimal(digits);
            if (number != null && Math.abs((long) number.scale()) <= MAX_DIGITS) {
                return Optional.of(number);
            }
        } catch (NumberFormatException e) {
            // The exponent has more than nine digits.
        }
        throw new SwarmException(ErrorCode.INVALID, "a number is too large, too small or too long to be added to");
    }

    private static SwarmException wrong(String what, String why, JsonLocation where, @Nullable Throwable cause) {
        return new SwarmException(ErrorCode.INVALID, what + " is not JSON: line " + where.getLineNr() + ", column "
                + where.getColumnNr() + ": " + why, cause);
    }

    @Override
    public JsonNode deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return tree(parser);
    }

    @Override
    public JsonNode getNullValue(DeserializationContext context) {
        return NullNode.getInstance();
    }

    @Override
    public @Nullable Object getAbsentValue(DeserializationContext context) {
        return null;
    }

    private static JsonNode tree(JsonParser parser) throws IOException {
        return JsonTree.read(parser, number -> JsonNodeFactory.instance.rawValueNode(new RawValue(number.getText())));
    }
}
