package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.artifact.BucketFolders;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.taskdata.ItemTexts;
import io.claudeflow.swarm.memory.taskdata.Logs;
import io.claudeflow.swarm.memory.taskdata.Recognitions;
import io.claudeflow.swarm.memory.taskdata.Results;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.claudeflow.swarm.mesh.memory.StoredReading;
import io.claudeflow.swarm.mesh.memory.StoredRecognition;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The requests with which agents store logs, long results, conversations, the texts of items, readings and recognitions. */
public final class TaskDataRequests {
    static final String PUT_LOG = "PUT " + StoredLog.PATH + "/{task}/{step}/{attempt}";
    static final String PUT_TEXT = "PUT " + StoredText.PATH + "/{task}/{content}";
    static final String GET_READING = "GET " + StoredReading.PATH + "/{task}/{content}";
    static final String PUT_READING = "PUT " + StoredReading.PATH + "/{task}/{content}";
    static final String GET_RECOGNITION = "GET " + StoredRecognition.PATH + "/{task}/{content}";
    static final String PUT_RECOGNITION = "PUT " + StoredRecognition.PATH + "/{task}/{content}";

    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final List<String> UNSUPPORTED_HEADERS = List.of("If-Match", "If-None-Match", "Swarm-Tags",
            "Swarm-Shared-With", "Swarm-Priority");

    private final Results results;
    private final Logs logs;
    private final ItemTexts texts;
    private final Recognitions recognitions;
    private final TaskDirectory tasks;

    public TaskDataRequests(Results results, Logs logs, ItemTexts texts, Recognitions recognitions,
            TaskDirectory tasks) {
        this.tasks = tasks;
        this.results = results;
        this.logs = logs;
        this.texts = texts;
        this.recognitions = recognitions;
    }

    /** Throws Forbidden for an ordinary write to the gateway's own records. People may still delete artifacts, reusable results and texts by hand. */
    static void refuseWrite(Caller caller, String namespace) {
        if (namespace.equals(Logs.NAMESPACE) || namespace.equals(Results.OWNERS)
                || namespace.equals(BucketFolders.NAMESPACE)
                || (namespace.equals(Artifacts.NAMESPACE) || namespace.equals(ItemSettings.REUSE_NAMESPACE)
                        || namespace.equals(StoredText.NAMESPACE)) && caller instanceof Caller.Agent) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "the namespace " + namespace + " is reserved for the data of tasks; choose another one");
        }
    }

    /** The task whose data a PUT stores; null: it writes an ordinary entry. Throws Invalid. */
    static @Nullable String taskUid(MultiMap headers) {
        var uid = headers.get(TaskData.TASK_HEADER);
        if (uid == null) {
            return null;
        }
        if (UNSUPPORTED_HEADERS.stream().anyMatch(headers::contains)) {
            throw new SwarmException(ErrorCode.INVALID,
                    TaskData.TASK_HEADER + ": does not go with any of " + String.join(", ", UNSUPPORTED_HEADERS));
        }
        return checkedUid(uid);
    }

    /** Throws Invalid unless the text can be the UID of a task. */
    static String checkedUid(String uid) {
        if (!ArtifactRequests.NAME.matcher(uid).matches()) {
            throw new SwarmException(ErrorCode.INVALID,
                    TaskData.TASK_HEADER + ": '" + uid + "' is not the UID of a task");
        }
        return uid;
    }

    Future<Memory.Written> putResult(Caller caller, String taskUid, EntryId id, MultiMap headers, byte[] body) {
        var value = EntryHeaders.value(headers, body);
        var others = MultiMap.caseInsensitiveMultiMap().addAll(headers).remove(TaskData.TASK_HEADER);
        return results.put(caller, taskUid, id, EntryHeaders.change(others, _ -> value));
    }

    /** Whether the read is that of a step which reuses the result of an item. */
    static boolean isReuse(Caller caller, EntryId id) {
        return caller instanceof Caller.Agent && id.namespace().equals(ItemSettings.REUSE_NAMESPACE);
    }

    /** Renews the expiry of an entry that a step reuses. A failure is ignored, because the step has its result, and the next use tries again. */
    void used(Caller caller, EntryId id, Stored read) {
        if (isReuse(caller, id) && results.needsRenewal(read.entry())) {
            var _ = results.renewForReuse(id);
        }
    }

    Future<HttpReply> putText(Map<String, String> path, Caller caller, byte[] body) {
        return onText(path, caller,
                (taskUid, content) -> texts.put(taskUid, content, body).map(ArtifactRequests.DONE));
    }

    Future<HttpReply> putRecognition(Map<String, String> path, Caller caller, byte[] body) {
        return onText(path, caller, (_, key) -> recognitions.put(key, body).map(ArtifactRequests.DONE));
    }

    Future<HttpReply> putReading(Map<String, String> path, Caller caller, byte[] body) {
        return onText(path, caller, (taskUid, key) -> texts.putReading(taskUid, key, body).map(ArtifactRequests.DONE));
    }

    /** The reply with a recognition or a reading. Throws NotFound if there is none. */
    static HttpReply reply(Optional<byte[]> json) {
        return HttpReply.of(200, "application/json", Buffer.buffer(
                json.orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, "nothing is kept under this key"))));
    }

    Future<Optional<byte[]>> findReading(Map<String, String> path, Caller caller) {
        return onText(path, caller, (_, key) -> texts.findReading(key));
    }

    Future<Optional<byte[]>> findRecognition(Map<String, String> path, Caller caller) {
        return onText(path, caller, (_, key) -> recognitions.read(key));
    }

    /** @param request gets the UID of the task and the digest in the path, if the caller works for that task */
    private <T> Future<T> onText(Map<String, String> path, Caller caller,
            BiFunction<String, String, Future<T>> request) {
        var taskUid = String.valueOf(path.get("task"));
        var content = String.valueOf(path.get("content"));
        if (!ArtifactRequests.NAME.matcher(taskUid).matches() || !DIGEST.matcher(content).matches()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "the path of a text needs the UID of a task, and a SHA-256 in hexadecimal");
        }
        return hasRunStep(caller, taskUid).compose(allowed -> allowed
                ? request.apply(taskUid, content)
                : Future.failedFuture(
                        new SwarmException(ErrorCode.FORBIDDEN, "the agent may not read or store a text for "
                                + taskUid + ", because it has run no step of that task")));
    }

    private Future<Boolean> hasRunStep(Caller caller, String taskUid) {
        return caller instanceof Caller.Agent agent
                ? tasks.mayWriteLogs(taskUid, agent.name())
                : Future.succeededFuture(true);
    }

    Future<HttpReply> putLog(Map<String, String> path, Caller caller, byte[] body) {
        var run = ArtifactRequests.run(path);
        return hasRunStep(caller, run.taskUid())
                .compose(mayBegin -> logs.put(caller, run.taskUid(), run.step(), run.attempt(), body,
                        mayBegin))
                .map(ArtifactRequests.DONE);
    }
}
