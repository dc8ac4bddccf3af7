package io.claudeflow.swarm.kit.monitoring;

import io.claudeflow.swarm.kit.app.Health;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.Servers;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves {@code /healthz} (200 while the service is live), {@code /readyz} (200 while it is ready), and {@code /metrics}. Otherwise the
 * health endpoints return 503; both list the parts of the service. Errors are problem+json (RFC 9457) with an {@link ErrorCode}.
 */
public final class MonitoringServer {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the service", Map.of());
    private static final int IDLE_SECONDS = 60;
    private static final int SCRAPE_SECONDS = 10;

    private final Vertx vertx;
    private final String host;
    private final int port;
    private final Supplier<Health> health;
    private final Metrics metrics;

    /**
     * @param host   the pod's address
     * @param port   0: any free port
     * @param health must be fast; called on the event loop
     */
    public MonitoringServer(Vertx vertx, String host, int port, Supplier<Health> health, Metrics metrics) {
        this.vertx = vertx;
        this.host = ServerAddress.of(host);
        this.port = port;
        this.health = health;
        this.metrics = metrics;
    }

    /** Also starts to measure the lag of the calling verticle's event loop. Fails with {@link ErrorCode#UNAVAILABLE} if the port is in use. */
    public Future<HttpServer> listen() {
        EventLoopLag.measure(vertx, metrics);
        // Each probe opens a connection, so no handlers for HTTP/2 or WebSockets are set up for it.
        var server = vertx.createHttpServer(new HttpServerOptions().setIdleTimeout(IDLE_SECONDS)
                .setHttp2ClearTextEnabled(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false));
        return Servers.listen(server.requestHandler(this::handle), host, port, "health and metrics");
    }

    private void handle(HttpServerRequest request) {
        if (request.method() != HttpMethod.GET && request.method() != HttpMethod.HEAD) {
            answer(request, problem(ErrorCode.METHOD_NOT_ALLOWED, request.path() + " can be read only: use GET")
                    .with("Allow", "GET, HEAD"));
            return;
        }
        var path = String.valueOf(request.path());
        switch (path) {
            case "/healthz" -> {
                var now = health.get();
                answer(request, HttpReply.json(now.live() ? 200 : 503, now));
            }
            case "/readyz" -> {
                var now = health.get();
                answer(request, HttpReply.json(now.ready() ? 200 : 503, now));
            }
            case "/metrics" -> vertx.executeBlocking(metrics::scrape, false)
                    .timeout(SCRAPE_SECONDS, TimeUnit.SECONDS)
                    .onSuccess(text -> answer(request, HttpReply.of(200, PROMETHEUS, Buffer.buffer(text))))
                    .onFailure(cause -> answer(request,
                            problem(ErrorCode.INTERNAL, "metrics could not be read: " + cause.getMessage())));
            default -> answer(request,
                    problem(ErrorCode.NOT_FOUND, "nothing at " + path + "; there are /healthz, /readyz and /metrics"));
        }
    }

    private static HttpReply problem(ErrorCode code, String detail) {
        return HttpReply.problem(PROBLEMS.of(code, detail).untyped());
    }

    /** A response to HEAD has the Content-Length that GET would have. */
    private static void answer(HttpServerRequest request, HttpReply reply) {
        (request.method() == HttpMethod.HEAD
                ? reply.with("Content-Length", String.valueOf(reply.body().length()))
                : reply).send(request);
    }
}
