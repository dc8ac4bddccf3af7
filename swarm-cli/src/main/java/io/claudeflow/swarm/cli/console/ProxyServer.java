package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemHandler;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.replica.ReplicaClient;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Passes {@code /SERVICE/PATH} on to the pods of that service, with a token and the name of whoever has started it. */
final class ProxyServer {
    private static final Pattern TARGET = Pattern.compile("/(hivemind|memory|neural|autoscaler)(/.*)");
    private static final Pattern OF_ONE_CONNECTION = Pattern.compile(
            "(?i)host|authorization|swarm-person|connection|keep-alive|content-length|transfer-encoding|te|expect|upgrade|http2-settings|origin|cookie|proxy-.*");
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the proxy", Map.of());
    private static final int MAX_BODY_BYTES = 64 << 20;
    private static final int MAX_CONNECTIONS = 1_024;
    /** A request that no pod has taken is tried this often, a second apart. */
    private static final int TRIES = 15;

    private final Loopback loopback = new Loopback();
    private final String secret = Sessions.secret();
    private final SwarmConnection swarm;
    private final Map<String, Service> services = new HashMap<>();

    private record Service(String name, ServicePods pods, ReplicaClient client) {}

    public ProxyServer(SwarmConnection swarm) {
        this.swarm = swarm;
    }

    /** The bearer token that it requires. */
    public String secret() {
        return secret;
    }

    /** Completes with its URL. With port 0, it takes any free one. */
    public Future<String> listen(int port) {
        var router = Router.router(loopback.vertx());
        var bodies = new BodyReader(loopback.vertx(), 2L * MAX_BODY_BYTES, Duration.ofMinutes(1));
        router.route()
                .handler(Loopback::guard)
                .handler(this::authenticate)
                .handler(bodies.handler(MAX_BODY_BYTES, this::pass));
        ProblemHandler.install(router, (_, cause) -> HttpReply.problem(PROBLEMS.of(cause)));
        return loopback.listen(router, port, "the proxy");
    }

    private void authenticate(RoutingContext routing) {
        if (!Sessions.same("Bearer " + secret, String.valueOf(routing.request().getHeader("Authorization")))) {
            throw new SwarmException(ErrorCode.UNAUTHENTICATED,
                    "send the SWARM_TOKEN that swarm proxy has printed, as the header Authorization: Bearer TOKEN");
        }
        routing.next();
    }

    private Future<?> pass(RoutingContext routing, Buffer body) {
        var target = TARGET.matcher(routing.request().uri());
        if (!target.matches()) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    "a path begins with /hivemind, /memory, /neural or /autoscaler, as in /hivemind/v1/tasks");
        }
        var service = services.computeIfAbsent(target.group(1), name -> {
            var pods = new ServicePods(loopback.vertx(), swarm, name);
            return new Service(name, pods,
                    new ReplicaClient(loopback.vertx(), pods, Certificates.NONE, MAX_CONNECTIONS));
        });
        return forward(service, routing, target.group(2), body, 1);
    }

    private Future<Void> forward(Service service, RoutingContext routing, String uri, Buffer body, int tries) {
        return send(service, routing.request(), uri, body).compose(answer -> {
            // After a restore or a long sleep of this machine, the token is no longer good.
            if (answer.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED && tries == 1) {
                service.pods().renew();
                return forward(service, routing, uri, body, tries + 1);
            }
            return relay(answer, routing);
        }, cause -> SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE) && tries < TRIES
                && !routing.response().closed()
                        ? loopback.vertx()
                                .timer(1, TimeUnit.SECONDS)
                                .compose(_ -> forward(service, routing, uri, body, tries + 1))
                        : Future.failedFuture(cause));
    }

    private static Future<HttpClientResponse> send(Service service, HttpServerRequest request, String uri,
            Buffer body) {
        boolean reads = request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        return service.pods().request(uri).compose(options -> {
            copy(request.headers(), options.getHeaders());
            options.setMethod(request.method()).setIdleTimeout(SwarmConnection.REQUEST_TIMEOUT.toMillis());
            return service.client()
                    .<HttpClientResponse>send(options, body, reads, Future::succeededFuture)
                    .recover(cause -> Future.failedFuture(SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE)
                            ? new SwarmException(ErrorCode.UNAVAILABLE,
                                    "the " + service.name() + " does not answer (" + cause.getMessage() + ")"
                                            + service.pods().trouble() + "; see: swarm status",
                                    cause)
                            : new SwarmException(ErrorCode.INDETERMINATE,
                                    "the " + service.name() + " may have got the request, but has not answered",
                                    cause)));
        });
    }

    private static void copy(MultiMap from, MultiMap to) {
        from.entries()
                .stream()
                .filter(header -> !OF_ONE_CONNECTION.matcher(header.getKey()).matches())
                .forEach(header -> to.add(header.getKey(), header.getValue()));
    }

    /** When one connection breaks, the other ends too, so that a part of an answer does not look whole. */
    private static Future<Void> relay(HttpClientResponse answer, RoutingContext routing) {
        var response = routing.response();
        if (response.closed()) {
            return answer.request().reset();
        }
        routing.addEndHandler(end -> {
            if (end.failed()) {
                var _ = answer.request().reset();
            }
        });
        copy(answer.headers(), response.setStatusCode(answer.statusCode()).headers());
        if (!routing.request().method().equals(HttpMethod.HEAD)
                && answer.statusCode() != HttpURLConnection.HTTP_NO_CONTENT
                && answer.statusCode() != HttpURLConnection.HTTP_NOT_MODIFIED) {
            var _ = response.setChunked(true).writeHead();
        }
        // The request's body no longer counts against the limit of all bodies while the answer streams.
        answer.pipe().endOnFailure(false).to(response).onFailure(_ -> {
            var _ = routing.request().connection().close();
        });
        return Future.succeededFuture();
    }
}
