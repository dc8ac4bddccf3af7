package io.claudeflow.swarm.mesh.neural;

import io.claudeflow.swarm.kit.bus.Channel;
import io.claudeflow.swarm.kit.bus.Topic;
import java.time.Duration;

/** The neural service's addresses on the event bus. */
public final class NeuralChannels {
    public static final Channel<NeuralCommand.Request, NeuralReply> SERVICE = new Channel<>("neural",
            NeuralCommand.Request.class, NeuralReply.class, Duration.ofSeconds(30));
    public static final Topic<NeuralEvent> EVENTS = new Topic<>("neural.events", NeuralEvent.class);

    private NeuralChannels() {}
}
