package io.claudeflow.swarm.local.api.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.local.api.error.ApiException;
import io.claudeflow.swarm.local.api.error.FieldError;
import io.claudeflow.swarm.local.api.json.KubeJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Validation of the key-value data in ConfigMaps and Secrets. */
final class KeyedData {
    private static final Pattern KEY = Pattern.compile("[-._a-zA-Z0-9]{1,253}");
    private static final int MAX_BYTES = 1 << 20;

    private KeyedData() {}

    /** Throws BadRequest when a value is not valid base64. */
    static void requireBase64(String kind, JsonNode values) {
        for (var value : values) {
            try {
                Base64.getDecoder().decode(value.asText());
            } catch (IllegalArgumentException e) {
                throw ApiException.badRequest(kind + " in version \"v1\" cannot be handled as a " + kind
                        + ": illegal base64 data in a value");
            }
        }
    }

    /** The total size of text values, in bytes. */
    static long textSize(JsonNode values) {
        return values.valueStream().mapToLong(value -> value.asText().getBytes(StandardCharsets.UTF_8).length).sum();
    }

    /** The total size of base64 values after decoding, in bytes. */
    static long binarySize(JsonNode values) {
        return values.valueStream().mapToLong(value -> Base64.getDecoder().decode(value.asText()).length).sum();
    }

    /** @param field the field with the values, for error messages */
    static List<FieldError> checkKeys(String field, JsonNode values) {
        var errors = new ArrayList<FieldError>();
        values.fieldNames().forEachRemaining(key -> {
            if (!KEY.matcher(key).matches() || key.equals(".") || key.startsWith("..")) {
                errors.add(FieldError.invalid(field + "[" + key + "]", TextNode.valueOf(key),
                        "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or"
                                + " 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')"));
            }
        });
        return errors;
    }

    /** @param field the field in the error message */
    static List<FieldError> checkSize(String field, long bytes) {
        return bytes <= MAX_BYTES ? List.of() : List.of(FieldError.tooLong(field, MAX_BYTES));
    }

    /** Returns errors for changed fields of an object that is marked as immutable. */
    static List<FieldError> checkImmutable(JsonNode next, JsonNode live, String... fields) {
        var errors = new ArrayList<FieldError>();
        for (var field : fields) {
            if (live.path("immutable").asBoolean(false) && !KubeJson.same(next.path(field), live.path(field))) {
                errors.add(FieldError.forbidden(field, "field is immutable when `immutable` is set"));
            }
        }
        return errors;
    }
}
