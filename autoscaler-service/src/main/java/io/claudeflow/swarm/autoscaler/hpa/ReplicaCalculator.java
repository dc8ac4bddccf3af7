package io.claudeflow.swarm.autoscaler.hpa;

import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import java.util.function.ToDoubleBiFunction;

/**
 * The size that one metric asks for.
 *
 * @param size the present number of agents
 * @param down the tolerance below the target
 * @param up the tolerance above it
 */
public record ReplicaCalculator(int size, double down, double up) {
    /** For a total that all agents share. */
    public int averageValue(double value, double target) {
        return tolerated(value / (target * size)) ? size : ceil(value / target);
    }

    /** For a value that falls as agents are added. */
    public int value(double value, double target, int ready) {
        if (size == 0) {
            return ceil(value / target);
        }
        return tolerated(value / target) ? size : ceil(value / target * ready);
    }

    /** For usage in whole percent of the requests. At least one agent is measured. */
    public int utilization(Fleet.Usage usage, double percent) {
        return perAgent(usage, (used, of) -> percent(used, of) / percent,
                usage.missing().requested() * Math.max(1, percent / 100));
    }

    /** For the mean usage of an agent. At least one is measured. */
    public int usage(Fleet.Usage usage, double target) {
        return perAgent(usage, (used, of) -> used / of.agents() / target, usage.missing().agents() * target);
    }

    /** Truncated, as in Kubernetes, which counts in integers. */
    public static double percent(double used, Fleet.Group of) {
        return Math.floor(100 * used / of.requested() + 1e-9);
    }

    /** Agents without a measurement count as idle if the swarm would grow, and as busy if it would shrink. */
    private int perAgent(Fleet.Usage usage, ToDoubleBiFunction<Double, Fleet.Group> ratio, double usedByMissing) {
        double first = ratio.applyAsDouble(usage.used(), usage.measured());
        boolean grows = first > 1;
        var counted = sum(sum(usage.measured(), usage.missing()), grows ? usage.unready() : new Fleet.Group(0, 0));
        if (counted.agents() == usage.measured().agents() || first == 1) {
            return tolerated(first) ? size : ceil(first * counted.agents());
        }
        double second = ratio.applyAsDouble(usage.used() + (grows ? 0 : usedByMissing), counted);
        if (tolerated(second) || grows != second > 1) {
            return size;
        }
        int wanted = ceil(second * counted.agents());
        return grows ? Math.max(size, wanted) : Math.min(size, wanted);
    }

    private static Fleet.Group sum(Fleet.Group one, Fleet.Group other) {
        return new Fleet.Group(one.agents() + other.agents(), one.requested() + other.requested());
    }

    private boolean tolerated(double ratio) {
        return 1 - down <= ratio && ratio <= 1 + up;
    }

    private static int ceil(double agents) {
        return (int) Math.ceil(agents);
    }
}
