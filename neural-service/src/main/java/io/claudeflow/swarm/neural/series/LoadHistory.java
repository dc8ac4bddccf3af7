package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** The swarm's own metrics of the last day: the highest value of each step. Any thread. */
public final class LoadHistory {
    public static final Duration STEP = Duration.ofSeconds(10);
    public static final List<String> METRICS = List.of("queued", "running", "agents");
    private static final long KEPT = Duration.ofDays(1).dividedBy(STEP);

    private final Deque<int[]> steps = new ArrayDeque<>();
    private int[] latest = {};
    private int[] highest = new int[METRICS.size()];

    public synchronized void observe(SwarmState state) {
        latest = new int[]{state.queued(), state.running(),
            state.connectedByType().values().stream().mapToInt(Integer::intValue).sum()};
        Arrays.setAll(highest, at -> Math.max(highest[at], latest[at]));
    }

    /** Ends a step, unless nothing was ever observed. */
    public synchronized void step() {
        if (latest.length > 0) {
            steps.add(highest);
            highest = latest.clone();
        }
        if (steps.size() > KEPT) {
            steps.remove();
        }
    }

    /** Throws Invalid for an unknown metric, and Conflict while it has fewer than {@code fewest} values. */
    public synchronized double[] series(String metric, int fewest) {
        int at = METRICS.indexOf(metric);
        if (at < 0) {
            throw Limits.invalid("metric", "is '" + metric + "', allowed are " + String.join(", ", METRICS));
        }
        if (steps.size() < fewest) {
            throw new SwarmException(NeuralCodes.CONFLICT,
                    "metric: " + metric + " has " + steps.size() + " of the " + fewest
                            + " values that are needed; try again in "
                            + Durations.format(STEP.multipliedBy(fewest - steps.size())));
        }
        return steps.stream().mapToDouble(step -> step[at]).toArray();
    }
}
