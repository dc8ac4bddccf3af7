package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;

/** The operation that a request asks for. */
public enum Operation {
    GET, HEAD, PUT, PATCH, DELETE, INCREMENT, APPEND, LIST, WATCH, BATCH,
    /** No known operation. */
    OTHER;

    /**
     * Determines the operation by method and query, without checking whether the path exists. Throws Invalid if the query cannot be
     * decoded.
     */
    static Operation of(HttpServerRequest request) {
        try {
            return asked(request);
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, "the query is not percent-encoded UTF-8", e);
        }
    }

    private static Operation asked(HttpServerRequest request) {
        boolean entry = EntryPath.isEntry(String.valueOf(request.path()));
        return switch (request.method().name()) {
            case "GET" -> entry ? GET : request.params().contains("watch") ? WATCH : LIST;
            case "HEAD" -> entry ? HEAD : OTHER;
            case "PUT" -> entry ? PUT : OTHER;
            case "PATCH" -> entry ? PATCH : OTHER;
            case "DELETE" -> entry ? DELETE : OTHER;
            case "POST" -> entry ? posted(request) : OTHER;
            default -> OTHER;
        };
    }

    private static Operation posted(HttpServerRequest request) {
        return switch (request.getParam("op", "")) {
            case "increment" -> INCREMENT;
            case "append" -> APPEND;
            case "" -> EntryPath.isBatch(String.valueOf(request.path())) ? BATCH : OTHER;
            default -> OTHER;
        };
    }

    /** The name in metrics. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
