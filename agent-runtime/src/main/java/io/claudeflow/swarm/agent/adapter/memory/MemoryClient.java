package io.claudeflow.swarm.agent.adapter.memory;

import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.replica.ReplicaClient;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends requests to the memory gateway with the agent's token. Used on one Vert.x context. */
public final class MemoryClient {
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FULL = 507;
    private static final int CONNECTIONS = 5;
    private static final int MAX_BUSY_ATTEMPTS = 12;
    /** An item begins by looking here for an earlier result. */
    private static final String KEPT_RESULTS = "/v1/memory/" + ItemSettings.REUSE_NAMESPACE + "/";

    private final ReplicaClient client;
    private final String url;
    private final TokenFile token;
    private final RequestOrder order = new RequestOrder(2 * CONNECTIONS);
    private long successes;

    /** @param warning a sentence for the status of the task; null: there is none */
    record Reply(int status, Buffer body, @Nullable String warning) {
        boolean succeeded() {
            return status / 100 == 2;
        }

        /** The body of a successful reply. Otherwise it fails as {@link #refused} does. */
        Future<byte[]> content() {
            return succeeded() ? Future.succeededFuture(body.getBytes()) : refused();
        }

        /** Fails with Unavailable if the request may be repeated, else with NotFound or Invalid. */
        <T> Future<T> refused() {
            boolean passes = status == TOO_MANY_REQUESTS || status >= 500 && status != FULL;
            var lasting = status == NOT_FOUND ? ErrorCode.NOT_FOUND : ErrorCode.INVALID;
            return Future.failedFuture(new SwarmException(passes ? ErrorCode.UNAVAILABLE : lasting,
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
        this.client = new ReplicaClient(vertx, ReplicaClient.behind(vertx, url), certificates, CONNECTIONS);
        this.url = url;
        this.token = token;
    }

    /** Fails with Unavailable if there is no whole response. Any request but a POST is repeated at another gateway before that. */
    Future<Reply> send(HttpMethod method, String path, Map<String, String> headers, Buffer body, Duration deadline) {
        Supplier<Future<Reply>> request = () -> exchange(method, path, headers, body, deadline);
        return method.equals(HttpMethod.GET) && path.startsWith(KEPT_RESULTS)
                ? order.whenQuiet(request)
                : order.atOnce(request);
    }

    private Future<Reply> exchange(HttpMethod method, String path, Map<String, String> headers, Buffer body,
            Duration deadline) {
        var options = new RequestOptions().setMethod(method).setAbsoluteURI(url + path).setTimeout(deadline.toMillis());
        headers.forEach(options::putHeader);
        return token.read()
                .compose(secret -> client.send(options.putHeader("Authorization", "Bearer " + secret), body,
                        !method.equals(HttpMethod.POST),
                        response -> response.body()
                                .map(whole -> new Reply(response.statusCode(), whole,
                                        response.getHeader(TaskData.WARNING_HEADER)))))
                .onSuccess(reply -> successes += reply.succeeded() ? 1 : 0)
                .recover(cause -> Future.failedFuture(
                        new SwarmException(ErrorCode.UNAVAILABLE,
                                "it is not reached at " + url + ": " + cause.getMessage(), cause)));
    }

    /** Repeats a request that fails as unavailable, as long as others succeed meanwhile. The memory is then only busy, and the caller slows down with it. */
    <T> Future<T> whileBusy(Supplier<Future<T>> request) {
        return whileBusy(request, MAX_BUSY_ATTEMPTS);
    }

    private <T> Future<T> whileBusy(Supplier<Future<T>> request, int attempts) {
        long before = successes;
        return request.get()
                .recover(cause -> unavailable(cause) && successes > before && attempts > 1
                        ? whileBusy(request, attempts - 1)
                        : Future.failedFuture(cause));
    }

    /** Writes an entry that belongs to a task, and that expires after a week. */
    Future<Reply> putTaskData(String taskUid, String path, String type, Buffer body, Duration deadline) {
        var headers = Map.of("Swarm-Type", type, "Swarm-Ttl", String.valueOf(TaskData.RETENTION.toSeconds()),
                TaskData.TASK_HEADER, AttemptLog.owner(taskUid));
        return send(HttpMethod.PUT, path, headers, body, deadline);
    }

    /** Whether the request that has failed with this cause may be repeated. */
    static boolean unavailable(Throwable cause) {
        return SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE);
    }
}
