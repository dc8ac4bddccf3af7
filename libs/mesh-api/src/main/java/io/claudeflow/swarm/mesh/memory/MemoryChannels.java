package io.claudeflow.swarm.mesh.memory;

import io.claudeflow.swarm.kit.bus.Channel;
import java.time.Duration;

/** The shared memory's address on the event bus. */
public final class MemoryChannels {
    /** Served by every gateway; one of them answers each request. */
    public static final Channel<MemoryCommand.Request, MemoryReply> GATEWAY = new Channel<>("memory",
            MemoryCommand.Request.class, MemoryReply.class, Duration.ofSeconds(3));

    private MemoryChannels() {}
}
