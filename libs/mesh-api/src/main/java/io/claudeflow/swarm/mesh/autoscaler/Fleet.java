package io.claudeflow.swarm.mesh.autoscaler;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The agents that count towards {@code spec.replicas}.
 *
 * @param size {@code spec.replicas}
 * @param ready how many of them are connected
 * @param reserves how many of them only coordinate
 * @param slots steps that each runs at a time
 * @param usage by resource, where the metrics API has it
 * @param firstSizes by agent type, the smallest sizes that have one, two, and so on
 * @param held whether a size that somebody else has set is still respected
 */
public record Fleet(int size, int ready, int reserves, int slots, Map<String, Usage> usage,
        Map<String, List<Integer>> firstSizes,
        boolean held, @Nullable Budget budget) {
    public int starting() {
        return Math.max(0, size - ready);
    }

    /**
     * @param used by the measured agents together, in cores or bytes
     * @param missing ready agents without a measurement
     */
    public record Usage(double used, Group measured, Group unready, Group missing) {}

    /** @param requested by all of them together */
    public record Group(int agents, double requested) {}

    /**
     * @param spent in this month
     * @param limit null: none
     * @param floor of an hour of minAgents and the warm agents
     * @param price the mean of a further agent's hour, up to maxAgents; it must not depend on the size, which would then swing
     * @param hours until the month ends
     */
    public record Budget(double spent, @Nullable Double limit, double floor, double price, double hours) {}
}
