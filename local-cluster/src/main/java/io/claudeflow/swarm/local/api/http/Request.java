package io.claudeflow.swarm.local.api.http;

import io.claudeflow.swarm.local.api.auth.User;
import io.vertx.core.http.HttpServerRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * An authenticated request with its complete body.
 *
 * @param path  without the query
 * @param query the first value of each parameter
 */
record Request(String method, String path, Map<String, String> query, String contentType, String accept,
        String userAgent, byte[] body, User user) {
    static Request of(HttpServerRequest http, byte[] body, User user) {
        var query = new HashMap<String, String>();
        http.params().forEach(e -> query.putIfAbsent(e.getKey(), e.getValue()));
        return new Request(http.method().name(), path(http), query, header(http, "Content-Type"),
                header(http, "Accept"), header(http, "User-Agent"), body, user);
    }

    /** The decoded path, as in Go's HTTP server. */
    static String path(HttpServerRequest http) {
        return decoded(Objects.requireNonNullElse(http.path(), "/"));
    }

    static String decoded(String path) {
        try {
            return path.indexOf('%') < 0 ? path : URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            // Left undecoded; such a path does not exist.
            return path;
        }
    }

    static String header(HttpServerRequest http, String name) {
        return Objects.requireNonNullElse(http.getHeader(name), "");
    }
}
