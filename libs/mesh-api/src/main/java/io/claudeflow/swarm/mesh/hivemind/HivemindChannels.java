package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.bus.Channel;
import io.claudeflow.swarm.kit.bus.Topic;
import java.time.Duration;

/** The hive-mind's addresses on the event bus. */
public final class HivemindChannels {
    /** The state that the leader publishes, after each change and every second. */
    public static final Topic<SwarmState> STATE = new Topic<>("swarm.state", SwarmState.class);

    /** The timeout of one attempt at a command; a command is retried with the same key. */
    public static final Duration ATTEMPT = Duration.ofSeconds(1);

    private HivemindChannels() {}

    /** The address for commands to one replica. Every replica serves its own, but only the leader executes commands. */
    public static Channel<HivemindCommand.Request, HivemindReply> replica(int ordinal) {
        return new Channel<>("hivemind." + ordinal, HivemindCommand.Request.class, HivemindReply.class, ATTEMPT);
    }
}
