package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Routes of a vertx-web router, named as in the OpenAPI documents and in metrics: {@code GET /v1/tasks/{uid}}. */
public final class Routes {
    /** The status in metrics of a request whose client left before the response, as in nginx. */
    private static final int CLIENT_LEFT = 499;

    private Routes() {}

    /** Adds the route with that name. A parameter in braces stands for one segment of the path, which is not normalized. */
    public static Route add(Router router, String name) {
        var parts = name.split(" ", 2);
        return path(router, parts[1]).method(HttpMethod.valueOf(parts[0])).setName(name);
    }

    private static Route path(Router router, String path) {
        return router.route(path.replaceAll("\\{(\\w+)}", ":$1")).useNormalizedPath(false);
    }

    /**
     * Fails all requests that none of the added routes matches: with MethodNotAllowed and the header Allow, or with NotFound.
     *
     * @param known tells clients which paths there are
     */
    public static void refuseOthers(Router router, String known) {
        Handler<RoutingContext> notFound = routing -> routing.fail(
                new SwarmException(ErrorCode.NOT_FOUND, "nothing at " + routing.request().path() + "; " + known));
        methodsByPath(router).forEach((path, methods) -> path(router, path).setName(path).handler(routing -> {
            var allowed = String.join(", ", methods);
            routing.response().putHeader("Allow", allowed);
            routing.fail(
                    new SwarmException(ErrorCode.METHOD_NOT_ALLOWED, routing.request().path() + " takes " + allowed));
        }));
        router.route().handler(notFound);
        // vertx-web would ignore a slash at the end, so that an empty id would name the whole collection.
        router.route().order(-1).handler(routing -> {
            if (String.valueOf(routing.request().path()).endsWith("/")) {
                notFound.handle(routing);
            } else {
                routing.next();
            }
        });
    }

    /** For a service with few paths: clients that request another path get a list of them all. */
    public static void refuseOthers(Router router) {
        refuseOthers(router, "there are " + String.join(", ", methodsByPath(router).keySet()));
    }

    private static Map<String, Set<String>> methodsByPath(Router router) {
        var methods = new TreeMap<String, Set<String>>();
        for (var route : router.getRoutes()) {
            if (route.getName() != null) {
                var parts = route.getName().split(" ", 2);
                methods.computeIfAbsent(parts[1], _ -> new TreeSet<>()).add(parts[0]);
            }
        }
        return methods;
    }

    /** For a server without a router, such as gRPC's: these paths are routes in metrics. Others get no label, because a client chooses them. */
    public static Handler<HttpServerRequest> named(Set<String> paths, Handler<HttpServerRequest> server) {
        return request -> {
            var path = String.valueOf(request.path());
            server.handle(paths.contains(path) ? request.routed(path) : request);
        };
    }

    /** The status of a request that has ended; 499 if its client left before the response began. */
    public static int status(RoutingContext routing) {
        return routing.response().headWritten() ? routing.response().getStatusCode() : CLIENT_LEFT;
    }
}
