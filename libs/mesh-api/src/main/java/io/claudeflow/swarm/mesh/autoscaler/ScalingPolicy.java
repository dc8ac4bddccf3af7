package io.claudeflow.swarm.mesh.autoscaler;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code spec.autoscaling} with its defaults. Durations are in seconds.
 *
 * @param prometheus its URL; empty: none
 * @param warm agents beyond the size, which take the steps for which no other is free
 * @param prediction null: no forecast
 * @param behavior null: like a HorizontalPodAutoscaler without one
 */
public record ScalingPolicy(int min, int max, List<Metric> metrics, String prometheus, int warm,
        @Nullable Prediction prediction, @Nullable Behavior behavior) {
    /** The metric behind {@code targetUtilization}. */
    public static final String UTILIZATION = "utilization";

    /**
     * @param query for Prometheus; empty: none
     * @param warning says how an ambiguous target was read; null if the target is clear
     */
    public record Metric(String name, Target kind, double target, String query, @Nullable String warning) {
        /** A metric with a clear target. */
        public Metric(String name, Target kind, double target, String query) {
            this(name, kind, target, query, null);
        }
    }

    /** What a metric's target is compared with. */
    public enum Target {
        /** The agents' usage in percent of their requests. */
        UTILIZATION,
        /** The mean usage of an agent. */
        USAGE,
        /** The value divided by the number of agents. */
        AVERAGE_VALUE,
        /** The value itself. */
        VALUE
    }

    /**
     * Each number is 0 if the spec does not give it.
     *
     * @param model of the neural service; null: its default
     */
    public record Prediction(@Nullable String model, int horizon, int season, double confidence) {}

    public record Behavior(Rules up, Rules down) {
        /** A forecast has its own reserve, so its window only has to keep the size from following every swing of the load. */
        public static final Behavior PREDICTIVE = new Behavior(new Rules(0, 0.1, Select.MAX, List.of()),
                new Rules(120, 0.1, Select.MAX, List.of()));
        /** That of Kubernetes. */
        public static final Behavior DEFAULT = new Behavior(
                new Rules(0, 0.1, Select.MAX, List.of(new RateLimit(false, 4, 15), new RateLimit(true, 100, 15))),
                new Rules(300, 0.1, Select.MAX, List.of()));
    }

    /** @param limits empty: none */
    public record Rules(int window, double tolerance, Select select, List<RateLimit> limits) {}

    /** Which of several limits holds: the one that allows the largest change, or the smallest. */
    public enum Select {
        MAX,
        MIN,
        DISABLED
    }

    public record RateLimit(boolean percent, int value, int period) {}
}
