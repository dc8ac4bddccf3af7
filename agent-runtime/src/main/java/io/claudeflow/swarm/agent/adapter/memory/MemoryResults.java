package io.claudeflow.swarm.agent.adapter.memory;

import io.claudeflow.swarm.agent.result.ResultStore;
import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.function.Function;

/**
 * Stores long results as entries of the shared memory, where all agents and users can read them for {@link #KEPT}. Used on one Vert.x
 * context.
 */
public final class MemoryResults implements ResultStore {
    private static final Duration KEPT = Duration.ofDays(7);
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final Duration CONNECT = Duration.ofSeconds(1);
    /** From one look for idle connections to the next. */
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FULL = 507;
    /** The error code when another agent has already stored the same result; this agent must not overwrite that entry. */
    private static final String THERE_ALREADY = "NotShared";

    private final HttpClient client;
    private final String url;
    private final TokenFile token;

    /** @param url {@code http://host:port}, or https */
    public MemoryResults(Vertx vertx, String url, Certificates certificates, TokenFile token) {
        this.client = vertx.createHttpClient(
                certificates.usedBy(new HttpClientOptions().setConnectTimeout((int) CONNECT.toMillis())),
                new PoolOptions().setCleanerPeriod((int) IDLE.toMillis()));
        this.url = url;
        this.token = token;
    }

    @Override
    public Future<Void> keep(String name, byte[] result) {
        return ask(HttpMethod.PUT, name,
                request -> request.putHeader("Swarm-Type", "task-result")
                        .putHeader("Swarm-Ttl", String.valueOf(KEPT.toSeconds()))
                        .send(Buffer.buffer(result)))
                .compose(response -> response.statusCode() / 100 == 2
                        ? Future.succeededFuture()
                        : refused(response));
    }

    @Override
    public Future<byte[]> read(String name) {
        return ask(HttpMethod.GET, name, HttpClientRequest::send)
                .compose(response -> response.statusCode() / 100 == 2
                        ? response.body().map(Buffer::getBytes).recover(this::lost)
                        : refused(response).map(_ -> new byte[0]));
    }

    /** Completes when the response headers have arrived. */
    private Future<HttpClientResponse> ask(HttpMethod method, String name,
            Function<HttpClientRequest, Future<HttpClientResponse>> send) {
        return token.read()
                .compose(secret -> client.request(new RequestOptions().setMethod(method)
                        .setAbsoluteURI(url + "/v1/memory/" + AgentVariables.RESULTS + "/" + name)
                        .setTimeout(DEADLINE.toMillis())
                        .putHeader("Authorization", "Bearer " + secret)))
                .compose(send)
                .recover(this::lost);
    }

    private <T> Future<T> lost(Throwable cause) {
        return Future.failedFuture(unavailable("it is not reached at " + url + ": " + cause));
    }

    private static Future<Void> refused(HttpClientResponse response) {
        int status = response.statusCode();
        return response.body().map(Buffer::toString).otherwise("").compose(problem -> {
            if (problem.contains('"' + THERE_ALREADY + '"')) {
                return Future.succeededFuture();
            }
            var reason = "it answered " + status + " " + problem;
            boolean passes = status == TOO_MANY_REQUESTS || status >= 500 && status != FULL;
            return Future.failedFuture(passes ? unavailable(reason) : new SwarmException(ErrorCode.INVALID, reason));
        });
    }

    private static SwarmException unavailable(String reason) {
        return new SwarmException(ErrorCode.UNAVAILABLE, reason);
    }
}
