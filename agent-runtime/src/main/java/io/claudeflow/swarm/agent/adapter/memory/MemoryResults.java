package io.claudeflow.swarm.agent.adapter.memory;

import io.claudeflow.swarm.agent.result.ResultStore;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;

/**
 * Stores long results as entries of the shared memory, where all agents and users can read them for a week. Used on one Vert.x
 * context.
 */
public record MemoryResults(MemoryClient memory) implements ResultStore {
    private static final String PATH = "/v1/memory/" + AgentVariables.RESULTS + "/";

    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final Duration TEXT_DEADLINE = Duration.ofSeconds(3);

    /** The error code when another agent has already stored the same result; this agent must not overwrite that entry. */
    private static final String THERE_ALREADY = "NotShared";

    @Override
    public Future<Void> keep(String taskUid, String name, byte[] result) {
        return memory
                .putTaskData(taskUid, PATH + name, "task-result",
                        result, DEADLINE)
                .compose(reply -> reply.succeeded() || reply.body().toString().contains('"' + THERE_ALREADY + '"')
                        ? Future.succeededFuture()
                        : reply.refused());
    }

    @Override
    public Future<Void> keepText(String taskUid, String content, String text) {
        return memory
                .put(StoredText.PATH + "/" + AttemptLog.owner(taskUid) + "/" + content,
                        text.getBytes(StandardCharsets.UTF_8), TEXT_DEADLINE)
                .compose(MemoryClient.Reply::content)
                .mapEmpty();
    }

    @Override
    public Future<byte[]> read(String name) {
        return memory.send(HttpMethod.GET, PATH + name, Map.of(), Buffer.buffer(), DEADLINE)
                .compose(MemoryClient.Reply::content)
                .compose(content -> HexFormat.of().formatHex(Sha256.digest().digest(content)).equals(name)
                        ? Future.succeededFuture(content)
                        : Future.failedFuture(new SwarmException(ErrorCode.INVALID,
                                "the entry " + AgentVariables.RESULTS + "/" + name + " has been changed")));
    }
}
