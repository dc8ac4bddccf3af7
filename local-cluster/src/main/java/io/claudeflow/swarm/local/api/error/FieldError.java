package io.claudeflow.swarm.local.api.error;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.local.api.json.KubeJson;

/**
 * An error in one field, with the wording of Kubernetes' field.Error.
 *
 * @param kind   the type of error
 * @param field  the path, such as {@code spec.containers[0].name}; {@code <nil>} for the whole object
 * @param value  the value in the message, or empty when the kind shows none
 * @param detail the rest of the message, or empty
 */
public record FieldError(Kind kind, String field, String value, String detail) {
    /** The type of error, with its wording and its reason in a Status. */
    public enum Kind {
        REQUIRED("Required value", "FieldValueRequired"),
        INVALID("Invalid value", "FieldValueInvalid"),
        TYPE("Invalid value", "FieldValueTypeInvalid"),
        NOT_SUPPORTED("Unsupported value", "FieldValueNotSupported"),
        DUPLICATE("Duplicate value", "FieldValueDuplicate"),
        FORBIDDEN("Forbidden", "FieldValueForbidden"),
        TOO_LONG("Too long", "FieldValueTooLong"),
        TOO_MANY("Too many", "FieldValueTooMany"),
        NOT_FOUND("Not found", "FieldValueNotFound");

        private final String words;
        private final String reason;

        Kind(String words, String reason) {
            this.words = words;
            this.reason = reason;
        }

        String reason() {
            return reason;
        }
    }

    public static FieldError required(String field, String detail) {
        return new FieldError(Kind.REQUIRED, field, "", detail);
    }

    public static FieldError invalid(String field, JsonNode value, String detail) {
        return new FieldError(Kind.INVALID, field, shown(value), detail);
    }

    public static FieldError forbidden(String field, String detail) {
        return new FieldError(Kind.FORBIDDEN, field, "", detail);
    }

    public static FieldError duplicate(String field, JsonNode value) {
        return new FieldError(Kind.DUPLICATE, field, shown(value), "");
    }

    public static FieldError tooLong(String field, int most) {
        return new FieldError(Kind.TOO_LONG, field, "", "may not be more than " + most + " bytes");
    }

    /** A value in the format of these messages, as Go prints it: strings quoted, numbers bare. */
    public static String shown(JsonNode value) {
        return value.isMissingNode() ? "null" : KubeJson.text(value);
    }

    /** The message without the field. */
    public String body() {
        var text = new StringBuilder(kind.words);
        if (!value.isEmpty()) {
            text.append(": ").append(value);
        }
        if (!detail.isEmpty()) {
            text.append(": ").append(detail);
        }
        return text.toString();
    }

    @Override
    public String toString() {
        return field + ": " + body();
    }
}
