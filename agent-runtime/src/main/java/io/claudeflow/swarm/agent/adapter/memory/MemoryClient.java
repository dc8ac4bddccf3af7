package io.claudeflow.swarm.agent.adapter.memory;

import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Sends requests to the memory gateway with the agent's token. Used on one Vert.x context. */
public final class MemoryClient {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FULL = 507;
    private static final Duration CONNECT = Duration.ofSeconds(1);
    /** From one look for idle connections to the next. */
    private static final Duration IDLE = Duration.ofSeconds(10);

    private final HttpClient client;
    private final String url;
    private final TokenFile token;

    record Reply(int status, Buffer body) {
        boolean succeeded() {
            return status / 100 == 2;
        }

        /** The body of a successful reply. Otherwise it fails as {@link #refused} does. */
        Future<byte[]> content() {
            return succeeded() ? Future.succeededFuture(body.getBytes()) : refused();
        }

        /** Fails with Unavailable if the request may be repeated, else with Invalid. */
        <T> Future<T> refused() {
            boolean passes = status == TOO_MANY_REQUESTS || status >= 500 && status != FULL;
            return Future.failedFuture(new SwarmException(passes ? ErrorCode.UNAVAILABLE : ErrorCode.INVALID,
                    detail() + " (status " + status + ")"));
        }

        private String detail() {
            try {
                return Json.MAPPER.readTree(body.getBytes()).path("detail").asText(body.toString());
            } catch (IOException notJson) {
                return body.toString();
            }
        }
    }

    /** @param url {@code http://host:port}, or https */
    public MemoryClient(Vertx vertx, String url, Certificates certificates, TokenFile token) {
        this.client = vertx.createHttpClient(
                certificates.usedBy(new HttpClientOptions().setConnectTimeout((int) CONNECT.toMillis())),
                new PoolOptions().setCleanerPeriod((int) IDLE.toMillis()));
        this.url = url;
        this.token = token;
    }

    /** Fails with Unavailable if there is no whole response. */
    Future<Reply> send(HttpMethod method, String path, Map<String, String> headers, Buffer body, Duration deadline) {
        return token.read()
                .compose(secret -> client.request(new RequestOptions().setMethod(method)
                        .setAbsoluteURI(url + path)
                        .setTimeout(deadline.toMillis())
                        .putHeader("Authorization", "Bearer " + secret)))
                .compose(request -> {
                    headers.forEach(request::putHeader);
                    return request.send(body)
                            .compose(response -> response.body().map(whole -> new Reply(response.statusCode(), whole)));
                })
                .recover(cause -> Future.failedFuture(
                        new SwarmException(ErrorCode.UNAVAILABLE, "it is not reached at " + url + ": " + cause,
                                cause)));
    }
}
