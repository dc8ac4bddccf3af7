package io.claudeflow.swarm.agent.adapter.memory;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.kit.batch.Batcher;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.replica.ReplicaClient;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.claudeflow.swarm.mesh.memory.StoredReading;
import io.claudeflow.swarm.mesh.memory.StoredRecognition;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.memory.v1.DataReplies;
import io.claudeflow.swarm.mesh.memory.v1.DataRequest;
import io.claudeflow.swarm.mesh.memory.v1.DataRequests;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the memory gateway with the agent's token. The small requests that every item makes travel in batches. Used on the Vert.x context
 * that has created it.
 */
public final class MemoryClient {
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int NOT_DONE = 503;
    private static final int MAYBE_DONE = 504;
    private static final int FULL = 507;
    private static final int CONNECTIONS = 5;
    private static final int MAX_BUSY_ATTEMPTS = 12;

    /** Most lookups find nothing, and a stack trace for each would cost more than the lookup. */
    private static final SwarmException MISSING = new SwarmException(ErrorCode.NOT_FOUND, "there is no such entry");
    private static final Batcher.Limits BATCH = new Batcher.Limits(TaskData.MAX_BATCH, 512 << 10,
            Duration.ofMillis(100));

    /** A longer value travels by itself. */
    private static final int MAX_BATCHED_BYTES = 64 << 10;

    /**
     * An item begins by looking here for an earlier result. These requests let all others pass, because hundreds of items would otherwise get their
     * answers before the first one has stored its own.
     */
    private static final String KEPT_RESULTS = "/v1/memory/" + ItemSettings.REUSE_NAMESPACE + "/";

    private final ReplicaClient client;
    private final String url;
    private final TokenFile token;
    private final Batcher<Batched, Reply> batches;
    private long successes;

    private record Batched(DataRequest request, Duration deadline) {}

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
            if (status == NOT_FOUND && body.length() == 0) {
                return Future.failedFuture(MISSING);
            }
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
        batches = new Batcher<>(vertx.getOrCreateContext(), BATCH, one -> one.request().getSerializedSize(),
                this::sendBatch);
    }

    /** Reads a path, together with other requests if a batch can have it. Fails as {@link #send} does. */
    Future<Reply> get(String path, Duration deadline) {
        var request = new Batched(DataRequest.newBuilder().setPath(path).build(), deadline);
        Supplier<Future<Reply>> alone = () -> send(HttpMethod.GET, path, Map.of(), Buffer.buffer(), deadline);
        if (path.startsWith(KEPT_RESULTS)) {
            return answered(batches.addPatient(request), deadline, alone);
        }
        return path.startsWith(StoredRecognition.PATH) || path.startsWith(StoredReading.PATH)
                ? answered(batches.add(request), deadline, alone)
                : alone.get();
    }

    /** Writes to a path, together with other requests if a batch can have it. Fails as {@link #send} does. */
    Future<Reply> put(String path, byte[] content, Duration deadline) {
        return path.startsWith(StoredLog.PATH) || path.startsWith(StoredText.PATH)
                || path.startsWith(StoredRecognition.PATH) || path.startsWith(StoredReading.PATH)
                        ? put(DataRequest.newBuilder().setPath(path), Map.of(), content, deadline)
                        : send(HttpMethod.PUT, path, Map.of(), Buffer.buffer(content), deadline);
    }

    /** Writes an entry that belongs to a task, and that expires after a week. */
    Future<Reply> putTaskData(String taskUid, String path, String type, byte[] content, Duration deadline) {
        var owner = AttemptLog.owner(taskUid);
        return put(DataRequest.newBuilder().setPath(path).setTaskUid(owner).setType(type),
                Map.of("Swarm-Type", type, TaskData.TASK_HEADER, owner), content, deadline);
    }

    private Future<Reply> put(DataRequest.Builder request, Map<String, String> headers, byte[] content,
            Duration deadline) {
        Supplier<Future<Reply>> alone = () -> send(HttpMethod.PUT, request.getPath(), headers, Buffer.buffer(content),
                deadline);
        return content.length > MAX_BATCHED_BYTES
                ? alone.get()
                : answered(batches.add(new Batched(request.setContent(ByteString.copyFrom(content)).build(), deadline)),
                        deadline, alone);
    }

    /**
     * @param alone sends the request by itself: if the gateway of the batch has not done it, so that another one can, or if the batch has failed before
     *        this request's deadline
     */
    private Future<Reply> answered(Future<Reply> inBatch, Duration deadline, Supplier<Future<Reply>> alone) {
        long begin = System.nanoTime();
        return inBatch.compose(reply -> {
            successes += reply.succeeded() ? 1 : 0;
            return reply.status() == NOT_DONE || reply.status() == MAYBE_DONE
                    ? alone.get()
                    : Future.succeededFuture(reply);
        }, cause -> System.nanoTime() - begin < deadline.toNanos() ? alone.get() : Future.failedFuture(cause));
    }

    /** The refusal of a whole batch, as for an expired token, is the reply to each of its requests. */
    private Future<List<Reply>> sendBatch(List<Batched> requests) {
        var batch = DataRequests.newBuilder();
        var deadline = requests.getFirst().deadline();
        for (var one : requests) {
            batch.addRequests(one.request());
            deadline = one.deadline().compareTo(deadline) < 0 ? one.deadline() : deadline;
        }
        return exchange(HttpMethod.POST, TaskData.BATCH_PATH, Map.of(), Buffer.buffer(batch.build().toByteArray()),
                deadline, true)
                .map(whole -> whole.succeeded() ? replies(whole.body()) : Collections.nCopies(requests.size(), whole));
    }

    private static List<Reply> replies(Buffer body) {
        try {
            var replies = new ArrayList<Reply>();
            for (var reply : DataReplies.parseFrom(body.getBytes()).getRepliesList()) {
                replies.add(new Reply(reply.getStatus(), Buffer.buffer(reply.getBody().toByteArray()), null));
            }
            return replies;
        } catch (InvalidProtocolBufferException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "its answer cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Sends a request by itself. Fails with Unavailable if there is no whole response. Any request but a POST is repeated at another gateway before
     * that.
     */
    Future<Reply> send(HttpMethod method, String path, Map<String, String> headers, Buffer body, Duration deadline) {
        return exchange(method, path, headers, body, deadline, !method.equals(HttpMethod.POST))
                .onSuccess(reply -> successes += reply.succeeded() ? 1 : 0);
    }

    private Future<Reply> exchange(HttpMethod method, String path, Map<String, String> headers, Buffer body,
            Duration deadline, boolean repeatable) {
        var options = new RequestOptions().setMethod(method).setAbsoluteURI(url + path).setTimeout(deadline.toMillis());
        headers.forEach(options::putHeader);
        return token.read()
                .compose(secret -> client.send(options.putHeader("Authorization", "Bearer " + secret), body,
                        repeatable,
                        response -> response.body()
                                .map(whole -> new Reply(response.statusCode(), whole,
                                        response.getHeader(TaskData.WARNING_HEADER)))))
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

    /** Whether the request that has failed with this cause may be repeated. */
    static boolean unavailable(Throwable cause) {
        return SwarmException.hasCode(cause, ErrorCode.UNAVAILABLE);
    }
}
