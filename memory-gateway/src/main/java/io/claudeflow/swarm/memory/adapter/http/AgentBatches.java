package io.claudeflow.swarm.memory.adapter.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.memory.access.AccessRules;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.claudeflow.swarm.mesh.memory.StoredReading;
import io.claudeflow.swarm.mesh.memory.StoredRecognition;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.memory.v1.DataReplies;
import io.claudeflow.swarm.mesh.memory.v1.DataReply;
import io.claudeflow.swarm.mesh.memory.v1.DataRequest;
import io.claudeflow.swarm.mesh.memory.v1.DataRequests;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Answers the batches in which an agent reads entries and stores the data of its tasks. Each request in a batch has the rights, the status and the
 * metrics that it would have by itself. Used on the memory's context.
 */
final class AgentBatches {
    static final String ROUTE = "POST " + TaskData.BATCH_PATH;

    /** When the values that were read have more bytes, the agent has to ask for the remaining ones by themselves. */
    private static final int MAX_REPLY_BYTES = 1 << 20;

    private static final DataReply MISSING = reply(404, ByteString.EMPTY);
    private static final DataReply POSTPONED = reply(503, ByteString.EMPTY);

    private final Memory memory;
    private final TaskDataRequests taskData;
    private final RequestMetrics meters;

    AgentBatches(Memory memory, TaskDataRequests taskData, RequestMetrics meters) {
        this.memory = memory;
        this.taskData = taskData;
        this.meters = meters;
    }

    /** Throws Invalid if the body is no batch. */
    Future<HttpReply> answer(Caller caller, Buffer body) {
        return Batches.run(requests(body), new Answers(caller)::to)
                .map(replies -> HttpReply.of(200, "application/x-protobuf",
                        Buffer.buffer(DataReplies.newBuilder().addAllReplies(replies).build().toByteArray())));
    }

    private static List<DataRequest> requests(Buffer body) {
        try {
            var requests = DataRequests.parseFrom(body.getBytes()).getRequestsList();
            if (requests.size() > TaskData.MAX_BATCH) {
                throw new SwarmException(ErrorCode.INVALID,
                        requests.size() + " requests are too many; allowed are " + TaskData.MAX_BATCH);
            }
            return requests;
        } catch (InvalidProtocolBufferException e) {
            throw new SwarmException(ErrorCode.INVALID, "the batch cannot be read: " + e.getMessage(), e);
        }
    }

    private static DataReply reply(int status, ByteString body) {
        return DataReply.newBuilder().setStatus(status).setBody(body).build();
    }

    private static DataReply reply(HttpReply whole) {
        return reply(whole.status(), ByteString.copyFrom(whole.body().getBytes()));
    }

    private static Operation operation(DataRequest request) {
        var path = request.getPath();
        if (path.startsWith(EntryPath.ENTRIES)) {
            return request.hasContent() ? Operation.PUT : Operation.GET;
        }
        if (request.hasContent() && path.startsWith(StoredLog.PATH + "/")) {
            return Operation.LOG;
        }
        return path.startsWith(StoredRecognition.PATH + "/") || path.startsWith(StoredReading.PATH + "/")
                || request.hasContent() && path.startsWith(StoredText.PATH + "/") ? Operation.TEXT : Operation.OTHER;
    }

    /** The answers to one batch. */
    private final class Answers {
        private final Caller caller;
        private long bytes;

        Answers(Caller caller) {
            this.caller = caller;
        }

        Future<DataReply> to(DataRequest request) {
            if (bytes > MAX_REPLY_BYTES && !request.hasContent()) {
                return Future.succeededFuture(POSTPONED);
            }
            long begin = System.nanoTime();
            var operation = operation(request);
            return Future.succeededFuture().compose(_ -> serve(operation, request)).transform(served -> {
                var reply = served.succeeded() ? served.result() : reply(MemoryApi.problem(served.cause()));
                if (bytes > MAX_REPLY_BYTES && served.succeeded() && !reply.getBody().isEmpty()) {
                    return Future.succeededFuture(POSTPONED);
                }
                bytes += reply.getBody().size();
                meters.answered(operation, reply.getStatus(), Duration.ofNanos(System.nanoTime() - begin));
                return Future.succeededFuture(reply);
            });
        }

        private Future<DataReply> serve(Operation operation, DataRequest request) {
            var path = request.getPath();
            var content = request.getContent().toByteArray();
            if (operation == Operation.GET || operation == Operation.PUT) {
                var id = EntryPath.of(path);
                AccessRules.requireAccess(caller, id.namespace());
                return request.hasContent() ? write(id, request, content) : read(id);
            }
            var segments = path.split("/", -1);
            if (operation == Operation.LOG && segments.length == 6) {
                var parameters = Map.of("task", segments[3], "step", segments[4], "attempt", segments[5]);
                return taskData.putLog(parameters, caller, content).map(AgentBatches::reply);
            }
            if (operation != Operation.TEXT || segments.length != 5) {
                throw new SwarmException(ErrorCode.INVALID, "a batch cannot have this request for " + path);
            }
            var parameters = Map.of("task", segments[3], "content", segments[4]);
            if (path.startsWith(StoredText.PATH)) {
                return taskData.putText(parameters, caller, content).map(AgentBatches::reply);
            }
            boolean isReading = path.startsWith(StoredReading.PATH);
            if (request.hasContent()) {
                return (isReading
                        ? taskData.putReading(parameters, caller, content)
                        : taskData.putRecognition(parameters, caller, content)).map(AgentBatches::reply);
            }
            return (isReading ? taskData.findReading(parameters, caller) : taskData.findRecognition(parameters, caller))
                    .map(found -> found.map(json -> reply(200, ByteString.copyFrom(json))).orElse(MISSING));
        }

        private Future<DataReply> read(EntryId id) {
            return memory.find(caller, id).map(found -> found.map(stored -> {
                var value = ByteString.copyFrom(stored.entry().value().bytes());
                taskData.used(caller, id, stored);
                return reply(200, value);
            }).orElse(MISSING));
        }

        private Future<DataReply> write(EntryId id, DataRequest request, byte[] content) {
            var headers = MultiMap.caseInsensitiveMultiMap().add("Swarm-Type", request.getType());
            return taskData.putResult(caller, TaskDataRequests.checkedUid(request.getTaskUid()), id, headers, content)
                    .map(written -> reply(written.created() ? 201 : 200, ByteString.EMPTY));
        }
    }
}
