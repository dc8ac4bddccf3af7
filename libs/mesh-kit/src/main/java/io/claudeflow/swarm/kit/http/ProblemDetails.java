package io.claudeflow.swarm.kit.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An error as problem details (RFC 9457).
 *
 * @param type   a URN that contains the code
 * @param title  a fixed text for the code; null: none
 * @param detail a sentence for people
 * @param code   the name of an ErrorCode
 * @param errors all errors in the body, query or path; null: the error is not about them
 */
public record ProblemDetails(String type, @Nullable String title, int status, String detail, String code,
        @Nullable List<FieldError> errors) {
    public static final String MEDIA_TYPE = "application/problem+json";

    /**
     * An error in one field.
     *
     * @param field  its path, {@code retries.limit}; for a query the parameter; {@code body} for the whole body
     * @param detail the value and what is allowed
     */
    public record FieldError(String field, String detail) {}

    /** Without a title, for APIs that do not use titles. */
    public ProblemDetails untitled() {
        return new ProblemDetails(type, null, status, detail, code, errors);
    }

    /** Without a type and with the code as title, for APIs that do not use types. */
    public ProblemDetails untyped() {
        return new ProblemDetails("about:blank", code, status, detail, code, errors);
    }
}
