package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.http.HttpServerRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the endpoint of a request by its method and path. Immutable, any thread.
 *
 * @param <E> the service's type of endpoints
 */
public final class Router<E> {
    private final List<Route<E>> routes;
    private final String known;

    /** @param parameters the decoded path parameters */
    public record Match<E>(E endpoint, List<String> parameters) {
        /** The first path parameter; empty: none. */
        public String id() {
            return parameters.isEmpty() ? "" : parameters.getFirst();
        }
    }

    private record Route<E>(String method, Pattern path, E endpoint) {
        /** @param text {@code GET /v1/tasks/{uid}} */
        static <E> Route<E> of(String text, E endpoint) {
            var parts = text.split(" ", 2);
            var path = "\\Q" + parts[1].replaceAll("\\{\\w+}", "\\\\E([^/]+)\\\\Q") + "\\E";
            return new Route<>(parts[0], Pattern.compile(path), endpoint);
        }

        Match<E> match(String asked) {
            var named = path.matcher(asked);
            try {
                // URLDecoder would decode a plus sign as a space.
                return new Match<>(endpoint, IntStream.rangeClosed(1, named.matches() ? named.groupCount() : 0)
                        .mapToObj(group -> URLDecoder.decode(named.group(group).replace("+", "%2B"),
                                StandardCharsets.UTF_8))
                        .toList());
            } catch (IllegalArgumentException e) {
                throw new UnreadableRequestException("path", "is not percent-encoded: " + e.getMessage());
            }
        }
    }

    /**
     * @param endpoints by method and path, {@code GET /v1/tasks/{uid}}; a name in braces stands for any non-empty path segment
     * @param known     tells clients that request another path which paths there are
     */
    public Router(Map<String, E> endpoints, String known) {
        routes = endpoints.entrySet().stream().map(route -> Route.of(route.getKey(), route.getValue())).toList();
        this.known = known;
    }

    /** For a service with few paths: clients that request another path get a list of them all. */
    public Router(Map<String, E> endpoints) {
        this(endpoints, endpoints.keySet()
                .stream()
                .map(route -> route.substring(route.indexOf(' ') + 1))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", ", "there are ", "")));
    }

    /** Throws NotFound, or MethodNotAllowed after adding the response header Allow. */
    public Match<E> match(HttpServerRequest request) {
        var path = String.valueOf(request.path());
        var there = routes.stream().filter(route -> route.path().matcher(path).matches()).toList();
        if (there.isEmpty()) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "nothing at " + path + "; " + known);
        }
        var method = request.method().name();
        return there.stream().filter(route -> route.method().equals(method)).findFirst().orElseThrow(() -> {
            var methods = there.stream().map(Route::method).sorted().collect(Collectors.joining(", "));
            request.response().putHeader("Allow", methods);
            return new SwarmException(ErrorCode.METHOD_NOT_ALLOWED, path + " takes " + methods);
        }).match(path);
    }
}
