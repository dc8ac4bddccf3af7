package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;

/** Client of the swarm's memory gateways. Any virtual thread; blocks until the answer. */
@FunctionalInterface
public interface MemoryGateway {
    /** Sends a command once. Fails with the gateway's error, with Unavailable if there is no gateway, or with Indeterminate. */
    MemoryReply ask(MemoryCommand command);
}
