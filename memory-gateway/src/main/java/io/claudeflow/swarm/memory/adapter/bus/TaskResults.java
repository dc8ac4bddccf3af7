package io.claudeflow.swarm.memory.adapter.bus;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.http.ContentType;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.taskdata.Results;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Keeps the results of SwarmTasks under the keys that they name. All agents may read them. Used on the memory's context. */
public final class TaskResults {
    private static final String NAMESPACE = "tasks";
    static final Caller WRITER = new Caller.Person("swarmtasks");

    private final Memory memory;
    private final Results results;

    public TaskResults(Memory memory, Results results) {
        this.results = results;
        this.memory = memory;
    }

    Future<Stored> keep(MemoryCommand.KeepResult command) {
        var id = new EntryId(NAMESPACE, command.key());
        return whole(command).compose(bytes -> memory.write(WRITER, id,
                new Change(_ -> new Value(ContentType.of(null, bytes), bytes), "task-result", Duration.ZERO, null, null,
                        null, null, null),
                Condition.NONE)).map(Memory.Written::stored);
    }

    /** Fails only for a defect. */
    Future<MemoryReply.Outcome> keepForReuse(MemoryCommand.KeepForReuse.Item item) {
        return whole(item.result())
                .map(bytes -> Json.write(
                        new ItemSettings.Kept(new String(bytes, StandardCharsets.UTF_8), item.warnings(),
                                item.doubts())))
                .compose(json -> results.keepForReuse(item.result().key(),
                        new Value("application/json", json.getBytes(StandardCharsets.UTF_8))))
                .compose(_ -> Future.succeededFuture(MemoryReply.Outcome.DONE),
                        cause -> cause instanceof SwarmException refusal
                                ? Future.succeededFuture(new MemoryReply.Outcome(refusal.code(), refusal.getMessage()))
                                : Future.failedFuture(cause));
    }

    private Future<byte[]> whole(MemoryCommand.KeepResult command) {
        if (!command.truncated()) {
            return Future.succeededFuture(command.result().getBytes(StandardCharsets.UTF_8));
        }
        return HeadAndTail.name(command.result())
                .map(results::read)
                .orElseGet(() -> Future.failedFuture(new SwarmException(ErrorCode.NOT_FOUND,
                        "only the beginning and the end of the long result were kept")));
    }
}
