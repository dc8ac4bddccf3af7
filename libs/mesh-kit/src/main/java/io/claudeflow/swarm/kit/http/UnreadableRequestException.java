package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.http.ProblemDetails.FieldError;
import java.util.List;
import java.util.stream.Collectors;

/** A request body, query or path that the API does not accept. */
public final class UnreadableRequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<FieldError> errors;

    public UnreadableRequestException(List<FieldError> errors) {
        super(errors.stream().map(error -> error.field() + ": " + error.detail()).collect(Collectors.joining("; ")));
        this.errors = List.copyOf(errors);
    }

    public UnreadableRequestException(String field, String detail) {
        this(List.of(new FieldError(field, detail)));
    }

    /** At least one. */
    public List<FieldError> errors() {
        return errors;
    }
}
