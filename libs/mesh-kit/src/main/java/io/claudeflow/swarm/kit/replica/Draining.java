package io.claudeflow.swarm.kit.replica;

import io.claudeflow.swarm.kit.names.ServerAddress;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Stops the HTTP servers of a pod without failing a request. A connection that is closed while it is idle may have a request on its way, and
 * DNS names a pod for some seconds after it has begun to stop. So the pod first goes on serving, and ends each connection with a response.
 * Any thread.
 */
public final class Draining {
    static final String PING_PATH = "/";
    private static final Duration NOTICE = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 200;

    private final Vertx vertx;
    private final Duration notice;
    private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
    private volatile boolean stopping;

    /** A pod of a local swarm gives only a short notice, because {@code swarm down} waits for it. */
    public Draining(Vertx vertx, String podAddress) {
        this(vertx, ServerAddress.of(podAddress).equals(podAddress) ? Duration.ofMillis(100) : NOTICE);
    }

    Draining(Vertx vertx, Duration notice) {
        this.vertx = vertx;
        this.notice = notice;
    }

    /** Sets the handler of a server that does not listen yet. The pings of {@link ReplicaClient} do not reach it. */
    public HttpServer serve(HttpServer server, Handler<HttpServerRequest> handler) {
        servers.add(server);
        return server.requestHandler(request -> {
            if (stopping && request.version() == HttpVersion.HTTP_1_1) {
                request.response().putHeader("Connection", "close");
            }
            if (request.method().equals(HttpMethod.OPTIONS) && PING_PATH.equals(request.uri())) {
                var _ = request.response().setStatusCode(204).end();
            } else {
                handler.handle(request);
            }
        });
    }

    /** Completes when the open requests are answered, and at the latest after the timeout. */
    public Future<Void> stop(Duration timeout) {
        return stop(timeout, () -> false);
    }

    /**
     * For requests that take minutes. Behind the proxy of a service mesh, a client could not tell a closed port from a lost pod.
     *
     * @param busy while it is true, the port stays open for pings
     */
    public Future<Void> stop(Duration timeout, BooleanSupplier busy) {
        stopping = true;
        return shutDown(Math.min(notice.toMillis(), timeout.toMillis() / 2), System.nanoTime() + timeout.toNanos(),
                busy);
    }

    private Future<Void> shutDown(long delayMillis, long deadline, BooleanSupplier busy) {
        Future<Void> delay = delayMillis == 0 ? Future.succeededFuture() : vertx.timer(delayMillis);
        return delay.transform(_ -> {
            long left = Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
            return left > POLL_MILLIS && busy.getAsBoolean()
                    ? shutDown(POLL_MILLIS, deadline, busy)
                    : Future.join(servers.stream().map(server -> server.shutdown(left, TimeUnit.MILLISECONDS)).toList())
                            .mapEmpty();
        });
    }
}
