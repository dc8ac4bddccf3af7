package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.port.TaskRequests.Draft;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.taskjson.SubmittedTask;
import io.vertx.core.buffer.Buffer;
import java.util.Objects;

/** Reads the body of {@code POST /v1/tasks}. */
final class TaskBody {
    private static final int UUID = 36;

    private TaskBody() {}

    /**
     * Reads a body, or throws UnreadableRequestException.
     *
     * @param fallback the request id when the body has none
     */
    static Draft read(Buffer body, String fallback, String traceparent, boolean person) {
        var task = SubmittedTask.read(body.getBytes(), person);
        return new Draft(Objects.requireNonNullElse(task.requestId(), fallback), task.name(), task.spec(), traceparent);
    }

    /** Adds the request id to an Indeterminate error, so that the client can repeat the submission. Other errors stay as they are. */
    static Throwable unsure(Throwable cause, Buffer body, String fallback) {
        if (!(cause instanceof SwarmException known) || !known.code().equals(ErrorCode.INDETERMINATE)) {
            return cause;
        }
        String id = null;
        try {
            id = JsonFields.of(body).text("requestId", UUID);
        } catch (UnreadableRequestException e) {
            // Then the leader has not accepted the body either.
        }
        return new SwarmException(ErrorCode.INDETERMINATE,
                "whether the task was stored is not known: send the same again"
                        + " with requestId " + (id == null ? fallback : id) + ", it stays one task",
                cause);
    }

}
