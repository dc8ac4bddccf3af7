package io.claudeflow.swarm.client.kube;

import java.io.InputStream;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends requests to an API server. */
interface Transport extends AutoCloseable {
    int UNAUTHORIZED = 401;

    /**
     * A request.
     *
     * @param path below the server's address, encoded
     * @param contentType of the body
     * @param body null: none
     */
    record Call(String method, String path, String accept, String contentType, byte @Nullable [] body) {}

    /**
     * A response.
     *
     * @param retryAfter seconds until the request may be repeated; null: not set by the server
     */
    record Answer(int status, @Nullable String retryAfter, InputStream body) {}

    /**
     * Sends a request. Fails with the IOException that occurred.
     *
     * @param whole completes when the whole body is there, not at its beginning
     */
    CompletableFuture<Answer> send(Call call, boolean whole);

    /** Runs a blocking exchange on a thread of its own, so that the caller can stop waiting for it. */
    static CompletableFuture<Answer> inBackground(Callable<Answer> exchange) {
        var answer = new CompletableFuture<Answer>();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                answer.complete(exchange.call());
            } catch (Exception e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    /** Whether the request after an answer 401 is sent with a new credential. */
    default boolean renewsCredentials() {
        return false;
    }

    @Override
    void close();
}
