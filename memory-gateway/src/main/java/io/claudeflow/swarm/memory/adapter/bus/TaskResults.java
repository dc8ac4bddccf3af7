package io.claudeflow.swarm.memory.adapter.bus;

import io.claudeflow.swarm.memory.adapter.http.ContentType;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** Keeps the results of SwarmTasks under the keys that they name. All agents may read them. Used on the memory's context. */
public final class TaskResults {
    private static final String NAMESPACE = "tasks";
    private static final Caller WRITER = new Caller.Person("swarmtasks");

    private final Memory memory;

    public TaskResults(Memory memory) {
        this.memory = memory;
    }

    Future<Stored> keep(MemoryCommand.KeepResult command) {
        var id = new EntryId(NAMESPACE, command.key());
        return whole(command).compose(bytes -> memory.write(WRITER, id,
                new Change(_ -> new Value(ContentType.of(null, bytes), bytes), "task-result", Duration.ZERO, null, null,
                        null, null, null),
                Condition.NONE)).map(Memory.Written::stored);
    }

    private Future<byte[]> whole(MemoryCommand.KeepResult command) {
        var shown = command.result().getBytes(StandardCharsets.UTF_8);
        var name = command.truncated() ? HeadAndTail.name(command.result()) : Optional.<String>empty();
        return name.isEmpty()
                ? Future.succeededFuture(shown)
                : memory.find(WRITER, new EntryId(AgentVariables.RESULTS, name.get()))
                        .map(found -> found.map(stored -> stored.entry().value().bytes()).orElse(shown));
    }
}
