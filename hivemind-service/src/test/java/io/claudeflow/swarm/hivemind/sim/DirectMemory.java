package io.claudeflow.swarm.hivemind.sim;

import io.claudeflow.swarm.hivemind.port.SharedMemory;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** Hands each command to a function at once, without batches. */
public record DirectMemory(Function<MemoryCommand, Future<MemoryReply>> answers) implements SharedMemory {
    @Override
    public Future<MemoryReply> send(MemoryCommand command) {
        return answers.apply(command);
    }

    @Override
    public Future<Void> keepForReuse(MemoryCommand.KeepForReuse.Item item) {
        return send(new MemoryCommand.KeepForReuse(List.of(item))).mapEmpty();
    }
}
