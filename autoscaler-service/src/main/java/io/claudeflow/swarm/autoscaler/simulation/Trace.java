package io.claudeflow.swarm.autoscaler.simulation;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Comparator;
import java.util.List;

/** Steps in the order of their arrival. Times are seconds. */
public record Trace(List<Arrival> steps) {
    public static final String HEADER = "arrival,duration";
    /** The longest trace and the longest step. A simulation takes time for each second. */
    public static final int MAX_SECONDS = 7 * 86_400;

    public record Arrival(double time, double duration) {}

    /** Sorts the steps, and counts time from the second of the first arrival. Throws Invalid. */
    public static Trace of(List<Arrival> unsorted) {
        var steps = unsorted.stream().sorted(Comparator.comparingDouble(Arrival::time)).toList();
        if (steps.isEmpty() || steps.getLast().time() - steps.getFirst().time() > MAX_SECONDS) {
            throw new SwarmException(ErrorCode.INVALID,
                    "a trace needs at least one step, and may cover 7 days; its times are seconds");
        }
        double first = Math.floor(steps.getFirst().time());
        return new Trace(steps.stream().map(step -> new Arrival(step.time() - first, step.duration())).toList());
    }
}
