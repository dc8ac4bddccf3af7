package io.claudeflow.swarm.mesh.autoscaler;

import io.claudeflow.swarm.kit.bus.Channel;
import io.claudeflow.swarm.kit.bus.Topic;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The autoscaler's addresses on the event bus. */
public final class AutoscalerChannels {
    /** The hive-mind's leader publishes it every second. */
    public static final Topic<Load> LOAD = new Topic<>("swarm.load", Load.class);
    /** For the mesh operator, which carries the decision out. Each request counts in the stabilisation windows. */
    public static final Channel<Evaluate, ScalingDecision> EVALUATE = new Channel<>("autoscaler", Evaluate.class,
            ScalingDecision.class, Duration.ofSeconds(5));

    public record Load(String clusterUid, LoadSample sample) {}

    /** @param metrics the values of custom metrics that the mesh operator knows, by name; null from an older mesh operator */
    public record Evaluate(String clusterUid, ScalingPolicy policy, Fleet fleet,
            @Nullable Map<String, Double> metrics) {}

    private AutoscalerChannels() {}
}
