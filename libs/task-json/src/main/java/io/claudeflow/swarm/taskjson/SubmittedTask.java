package io.claudeflow.swarm.taskjson;

import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * A task as a client sends it over HTTP, the bus or gRPC.
 *
 * @param requestId null: the client has chosen none
 * @param name empty: the client has chosen none
 */
public record SubmittedTask(@Nullable String requestId, String name, TaskSpec spec) {
    /** Throws UnreadableRequestException, which names each field that does not fit the schema, or the SwarmException of a refusal. */
    public static SubmittedTask read(byte[] json, boolean person) {
        var fields = JsonFields.of(Buffer.buffer(json));
        TaskSchema.check(fields);
        fields.throwErrors();
        var task = fields.json();
        return new SubmittedTask(task.path("requestId").textValue(), task.path("name").asText(""),
                TaskPlanner.plan(task, TaskContext.ofClient(person)).orThrow());
    }
}
