package io.claudeflow.swarm.memory.adapter.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Change.Edit;
import io.claudeflow.swarm.memory.entry.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Edits of stored values. They throw Invalid if the value or the request body is of the wrong kind. */
final class Edits {
    private Edits() {}

    /** Applies a JSON merge patch (RFC 7396). */
    static Edit merge(byte[] body) {
        var patch = JsonText.read("the patch", body);
        return before -> json(merged(before == null ? null : json(before), patch));
    }

    private static JsonNode merged(@Nullable JsonNode target, JsonNode patch) {
        if (!(patch instanceof ObjectNode wanted)) {
            return patch;
        }
        var into = target instanceof ObjectNode there ? there : JsonNodeFactory.instance.objectNode();
        wanted.properties().forEach(field -> {
            if (field.getValue().isNull()) {
                into.remove(field.getKey());
            } else {
                into.set(field.getKey(), merged(into.get(field.getKey()), field.getValue()));
            }
        });
        return into;
    }

    /** Adds a decimal number to a number; a missing value counts as 0. Whole numbers stay whole, and must fit into 64 bits. */
    static Edit increment(byte[] body) {
        var by = body.length == 0 ? BigDecimal.ONE : number("the increment", JsonText.read("the increment", body));
        return before -> {
            var number = before == null ? BigDecimal.ZERO : number("the value", json(before));
            return new Value(ContentType.JSON, sum(number, by).toString().getBytes(StandardCharsets.US_ASCII));
        };
    }

    private static BigDecimal number(String what, JsonNode node) {
        return JsonText.number(node)
                .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, what + " is not a number"));
    }

    private static BigDecimal sum(BigDecimal one, BigDecimal other) {
        var sum = one.add(other);
        if (sum.scale() == 0 && sum.toBigInteger().bitLength() >= Long.SIZE) {
            throw new SwarmException(ErrorCode.INVALID, "the sum does not fit into 64 bits");
        }
        if (!Double.isFinite(sum.doubleValue())) {
            throw new SwarmException(ErrorCode.INVALID, "the sum is too large");
        }
        return sum;
    }

    /** Appends JSON to an array as its last element, and text or bytes to the end of other values. Creates the value if it is missing. */
    static Edit append(Value more) {
        return before -> {
            if (before == null) {
                return isJson(more) ? json(JsonNodeFactory.instance.arrayNode().add(json(more))) : more;
            }
            if (!isJson(before)) {
                var joined = Arrays.copyOf(before.bytes(), before.size() + more.size());
                System.arraycopy(more.bytes(), 0, joined, before.size(), more.size());
                return new Value(before.contentType(), joined);
            }
            if (json(before) instanceof ArrayNode array) {
                return json(array.add(JsonText.read("what is to be appended to an array", more.bytes())));
            }
            throw new SwarmException(ErrorCode.INVALID, "the value is JSON, but no array: nothing can be appended");
        };
    }

    private static boolean isJson(Value value) {
        return ContentType.isJson(value.contentType());
    }

    private static JsonNode json(Value value) {
        if (!isJson(value)) {
            throw new SwarmException(ErrorCode.INVALID, "the value is " + value.contentType() + ", and no JSON");
        }
        return JsonText.read("the value", value.bytes());
    }

    private static Value json(JsonNode node) {
        return new Value(ContentType.JSON, JsonText.bytes(node));
    }
}
