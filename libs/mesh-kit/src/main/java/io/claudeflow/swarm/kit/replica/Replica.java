package io.claudeflow.swarm.kit.replica;

import io.netty.channel.Channel;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a client knows of one pod. While requests wait for the pod, it is pinged on a connection of its own, so a slow answer is told apart
 * from a lost pod. TCP's keepalive cannot do that: it neither probes while data is unacknowledged, nor notices a frozen process.
 */
final class Replica {
    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);
    // Silence is counted in ticks of a timer, so that a pause of this process does not count against the pod.
    private static final int TICKS_UNTIL_PING = 2;
    private static final int TICKS_UNTIL_AVOIDED = 4;
    private static final int TICKS_UNTIL_GIVEN_UP = 15;
    private static final int PING_TIMEOUT_TICKS = 10;

    private final Vertx vertx;
    private final HttpClient requests;
    private final HttpClient pings;
    private final SocketAddress address;
    private final long tickMillis;
    /** The requests that wait for a connection or for the end of their response. */
    private final Set<Promise<HttpClientRequest>> open = new HashSet<>();
    private RequestOptions lastRequest = new RequestOptions();
    private int silentTicks;
    private boolean serving = true;
    private boolean ticking;
    private boolean pinging;

    Replica(Vertx vertx, HttpClient requests, HttpClient pings, SocketAddress address, Duration tick) {
        this.vertx = vertx;
        this.requests = requests;
        this.pings = pings;
        this.address = address;
        tickMillis = tick.toMillis();
    }

    boolean available() {
        return serving && silentTicks < TICKS_UNTIL_AVOIDED;
    }

    Future<HttpClientRequest> open(RequestOptions options) {
        lastRequest = new RequestOptions(options).setServer(address);
        Promise<HttpClientRequest> opened = Promise.promise();
        open.add(opened);
        scheduleTick();
        requests.request(lastRequest).onComplete(request -> {
            request.response().compose(this::heard).onComplete(_ -> open.remove(opened));
            if (!opened.tryComplete(request)) {
                var _ = request.reset();
            }
        }, cause -> {
            open.remove(opened);
            serving = false;
            opened.tryFail(cause);
        });
        return opened.future();
    }

    /** Completes at the end of the response. A pod that closes its connections is about to stop; see {@link Draining}. */
    private Future<Void> heard(HttpClientResponse response) {
        silentTicks = 0;
        serving = !"close".equalsIgnoreCase(response.getHeader("Connection"));
        return response.end();
    }

    /** Any status counts as an answer, because it shows that the pod is alive. */
    void ping() {
        if (pinging) {
            return;
        }
        pinging = true;
        long timeout = PING_TIMEOUT_TICKS * tickMillis;
        pings.request(new RequestOptions(lastRequest).setMethod(HttpMethod.OPTIONS)
                .setURI(Draining.PING_PATH)
                .setHeaders(MultiMap.caseInsensitiveMultiMap())
                .setConnectTimeout(timeout)
                .setIdleTimeout(timeout))
                .compose(request -> request.send().compose(this::heard))
                .onFailure(cause -> {
                    // A pod that refuses connections is not lost. It may be finishing its last requests.
                    if (cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException)) {
                        silentTicks = 0;
                        serving = false;
                    }
                })
                .onComplete(_ -> vertx.setTimer(tickMillis, _ -> pinging = false));
    }

    private void scheduleTick() {
        if (!ticking) {
            ticking = true;
            vertx.setTimer(tickMillis, _ -> tick());
        }
    }

    private void tick() {
        ticking = false;
        open.removeIf(request -> channel(request).filter(channel -> !channel.isOpen()).isPresent());
        if (open.isEmpty()) {
            return;
        }
        silentTicks++;
        if (silentTicks >= TICKS_UNTIL_GIVEN_UP) {
            giveUp();
        } else if (silentTicks >= TICKS_UNTIL_PING) {
            ping();
        }
        if (silentTicks >= TICKS_UNTIL_AVOIDED) {
            // Their own timeouts may close them before the pod is given up.
            open.forEach(request -> channel(request).ifPresent(TcpReset::onClose));
        }
        scheduleTick();
    }

    private void giveUp() {
        LOG.atWarn()
                .addKeyValue("address", address)
                .addKeyValue("requests", open.size())
                .log("a pod is silent, and its requests are given up");
        serving = false;
        silentTicks = 0;
        var lost = List.copyOf(open);
        open.clear();
        for (var request : lost) {
            channel(request).ifPresent(TcpReset::now);
            request.tryFail(address + " does not answer");
        }
    }

    private static Optional<Channel> channel(Promise<HttpClientRequest> request) {
        return Optional.ofNullable(request.future().result())
                .map(opened -> ((ConnectionBase) opened.connection()).channel());
    }
}
