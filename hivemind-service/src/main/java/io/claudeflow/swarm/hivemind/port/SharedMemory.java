package io.claudeflow.swarm.hivemind.port;

import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;

/** Sends commands about the data of tasks to the swarm's shared memory. */
public interface SharedMemory {
    /** Fails with Unavailable if no gateway is there, as in a swarm without a memory. */
    Future<MemoryReply> send(MemoryCommand command);

    /** Keeps the result of an item for later tasks. Fails when the memory is full, or stays unavailable. */
    Future<Void> keepForReuse(MemoryCommand.KeepForReuse.Item item);

    default <R extends MemoryReply> Future<R> ask(MemoryCommand command, Class<R> answer) {
        return send(command).map(answer::cast);
    }
}
