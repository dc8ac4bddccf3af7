package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.names.ConnectTimeLookup;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Forwards requests to the leader. Used on one Vert.x context. */
final class LeaderProxy {
    /** Marks a forwarded request. The value is the request id for a body without one. */
    static final String PASSED_ON = "Swarm-Passed-On";

    private static final List<String> ASKED = List.of("Authorization", HttpReply.CONTENT_TYPE, TraceContext.HEADER,
            PersonName.HEADER);
    private static final List<String> ANSWERED = List.of(HttpReply.CONTENT_TYPE, "Location", HttpReply.RETRY_AFTER,
            "WWW-Authenticate");
    private static final int CONNECT = 1_000;
    private static final int QUEUE = 256;
    /** The interval for closing idle connections, in milliseconds. */
    private static final int IDLE = 10_000;
    /** The timeout for a response, in milliseconds; longer than the leader may take. */
    private static final long SILENCE = Queries.MAX_WAIT.toMillis() + 5_000;

    private final HttpClient client;
    private final Set<Asked> pending = Collections.newSetFromMap(new IdentityHashMap<>());

    /**
     * A forwarded request that has no response yet.
     *
     * @param leader the ordinal of the replica that it was sent to
     */
    private record Asked(int leader, Promise<HttpReply> answer) {}

    LeaderProxy(Vertx vertx, Certificates certificates) {
        client = vertx.httpClientBuilder()
                .withAddressResolver(ConnectTimeLookup.RESOLVER)
                .with(
                        certificates.usedBy(new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2)
                                .setHttp2ClearTextUpgrade(false)
                                .setConnectTimeout(CONNECT)
                                .setReadIdleTimeout((int) SILENCE)
                                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                                .setTcpNoDelay(true)))
                .with(new PoolOptions().setHttp2MaxSize(1).setMaxWaitQueueSize(QUEUE).setCleanerPeriod(IDLE))
                .build();
    }

    /**
     * Forwards a request and returns the leader's response. Fails with Unavailable if the request has not reached the leader, and with
     * Indeterminate if it may have reached it; also with Indeterminate as soon as another replica leads.
     *
     * @param id the request id for a body without one
     */
    Future<HttpReply> ask(int leader, SocketAddress address, HttpServerRequest request, String id, Buffer body) {
        var asked = new Asked(leader, Promise.promise());
        pending.add(asked);
        // The client of a replica that is stopping is closed, and throws instead of failing its future.
        Future.succeededFuture()
                .compose(_ -> client.request(options(address, request, id)))
                .recover(cause -> failed(ErrorCode.UNAVAILABLE, "the leader does not answer", cause))
                .compose(call -> call.send(body)
                        .compose(LeaderProxy::reply)
                        .recover(cause -> failed(ErrorCode.INDETERMINATE, "the leader gave no answer", cause)))
                .onComplete(_ -> pending.remove(asked))
                .onComplete(asked.answer()::tryComplete, asked.answer()::tryFail);
        return asked.answer().future();
    }

    /** Reports the present leader. Requests that were sent to another replica fail at once instead of waiting for its response. */
    void leads(int leader) {
        for (var asked : List.copyOf(pending)) {
            if (asked.leader() != leader) {
                pending.remove(asked);
                asked.answer()
                        .tryFail(new SwarmException(ErrorCode.INDETERMINATE, "the leader has changed: ask again"));
            }
        }
    }

    private static RequestOptions options(SocketAddress address, HttpServerRequest request, String id) {
        var options = new RequestOptions().setServer(address)
                .setHost(address.host())
                .setPort(address.port())
                .setMethod(request.method())
                .setURI(request.uri())
                .setIdleTimeout(SILENCE)
                .putHeader(PASSED_ON, id);
        for (var name : ASKED) {
            var value = request.getHeader(name);
            if (value != null) {
                options.putHeader(name, value);
            }
        }
        return options;
    }

    private static Future<HttpReply> reply(HttpClientResponse response) {
        var headers = new HashMap<String, String>();
        for (var name : ANSWERED) {
            var value = response.getHeader(name);
            if (value != null) {
                headers.put(name, value);
            }
        }
        return response.body().map(body -> new HttpReply(response.statusCode(), headers, body));
    }

    private static <T> Future<T> failed(ErrorCode code, String sentence, Throwable cause) {
        return Future
                .failedFuture(new SwarmException(code, sentence + " (" + cause.getMessage() + "): ask again", cause));
    }

    Future<Void> close() {
        return client.close();
    }
}
