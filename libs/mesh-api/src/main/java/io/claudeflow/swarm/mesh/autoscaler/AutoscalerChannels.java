package io.claudeflow.swarm.mesh.autoscaler;

import io.claudeflow.swarm.kit.bus.Channel;
import io.claudeflow.swarm.kit.bus.Topic;
import java.time.Duration;
import java.util.Map;

/** The autoscaler's addresses on the event bus. */
public final class AutoscalerChannels {
    /** The hive-mind's leader publishes it every second. */
    public static final Topic<Load> LOAD = new Topic<>("swarm.load", Load.class);
    /** For the mesh operator, which carries the decision out. Each request counts in the stabilisation windows. */
    public static final Channel<Evaluate, ScalingDecision> EVALUATE = new Channel<>("autoscaler", Evaluate.class,
            ScalingDecision.class, Duration.ofSeconds(5));

    public record Load(String clusterUid, LoadSample sample) {}

    /** @param metrics the values of custom metrics that the mesh operator knows, by name */
    public record Evaluate(String clusterUid, ScalingPolicy policy, Fleet fleet,
            Map<String, Double> metrics) {}

    private AutoscalerChannels() {}
}
