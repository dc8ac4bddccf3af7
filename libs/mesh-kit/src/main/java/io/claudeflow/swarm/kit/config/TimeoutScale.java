package io.claudeflow.swarm.kit.config;

/**
 * A factor for timeouts between the parts of a swarm, and for the intervals of their heartbeats and checks. Pods that share a process cannot
 * lose each other: with a factor above 1 they need less processor time while the swarm is idle.
 *
 * @param times 1: unchanged
 */
public record TimeoutScale(int times) {
    public static final String VARIABLE = "SWARM_TIMEOUT_SCALE";
    public static final TimeoutScale UNCHANGED = new TimeoutScale(1);

    private static final int MAX_FACTOR = 10;

    public static TimeoutScale from(Settings settings) {
        return new TimeoutScale(settings.number(VARIABLE, UNCHANGED.times, 1, MAX_FACTOR));
    }

    /** The scaled duration, in the same unit. */
    public long of(long duration) {
        return duration * times;
    }
}
