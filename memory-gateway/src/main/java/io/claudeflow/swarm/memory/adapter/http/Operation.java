package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;
import java.util.Objects;

/** The operation that a request asks for. */
public enum Operation {
    GET,
    HEAD,
    PUT,
    PATCH,
    DELETE,
    INCREMENT,
    APPEND,
    LIST,
    WATCH,
    BATCH,
    /** Any request for findings. */
    KNOWLEDGE,
    /** Any request for artifacts. */
    ARTIFACT,
    /** The write of a log. */
    LOG,
    /** A request for an item's text, for a reading, or for the recognition of a picture. */
    TEXT,
    /** No known operation. */
    OTHER;

    private final String word = name().toLowerCase(Locale.ROOT);

    /** What a GET of a namespace asks for. Throws Invalid if the query cannot be decoded. */
    static Operation onNamespace(HttpServerRequest request) {
        return query(request).contains("watch") ? WATCH : LIST;
    }

    private static MultiMap query(HttpServerRequest request) {
        try {
            return request.params();
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, "the query is not percent-encoded UTF-8", e);
        }
    }

    /** What a POST to an entry asks for. Throws Invalid if the query cannot be decoded. */
    static Operation posted(HttpServerRequest request) {
        return switch (Objects.requireNonNullElse(query(request).get("op"), "")) {
            case "increment" -> INCREMENT;
            case "append" -> APPEND;
            case "" -> EntryPath.isBatch(String.valueOf(request.path())) ? BATCH : OTHER;
            default -> OTHER;
        };
    }

    /** Whether it may change entries of the namespace in its path. */
    boolean writes() {
        return switch (this) {
            case PUT, PATCH, DELETE, INCREMENT, APPEND, BATCH -> true;
            case GET, HEAD, LIST, WATCH, KNOWLEDGE, ARTIFACT, LOG, TEXT, OTHER -> false;
        };
    }

    /** The name in metrics. */
    public String word() {
        return word;
    }
}
