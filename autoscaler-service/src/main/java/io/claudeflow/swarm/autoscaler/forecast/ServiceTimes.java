package io.claudeflow.swarm.autoscaler.forecast;

import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import java.util.Arrays;

/** How long the last steps ran. */
final class ServiceTimes {
    /** Enough steps to show the rare long ones. */
    private static final int KEPT = 2_048;

    private final double[] recent = new double[KEPT];
    private double[] sorted = {};
    private long count;
    private long sortedAt;

    void add(double seconds) {
        recent[(int) (count++ % KEPT)] = seconds;
        if (count - sortedAt > sorted.length / 2) {
            sorted = Arrays.copyOf(recent, (int) Math.min(count, KEPT));
            Arrays.sort(sorted);
            sortedAt = count;
        }
    }

    /** The mean in seconds, which is infinite while no step has ended. */
    double mean() {
        return Arrays.stream(sorted).average().orElse(Double.POSITIVE_INFINITY);
    }

    /** The probability that a step would have ended by now if it had not waited. */
    double wouldHaveEnded(LoadSample.Timing step) {
        return step.waited() == 0 ? 0 : 1 - (1.0 + longerThan(step.age())) / (1 + longerThan(step.ran()));
    }

    private int longerThan(double seconds) {
        int at = Arrays.binarySearch(sorted, seconds);
        return sorted.length - Math.abs(at + 1);
    }
}
