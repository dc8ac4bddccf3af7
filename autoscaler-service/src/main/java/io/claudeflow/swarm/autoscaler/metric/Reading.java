package io.claudeflow.swarm.autoscaler.metric;

/** What is known of a metric. */
public sealed interface Reading {
    record Value(double value) implements Reading {}

    record Missing(String why) implements Reading {}

    static Reading of(double value) {
        return Double.isFinite(value) && value >= 0
                ? new Value(value)
                : new Missing(value + " is no finite number from 0");
    }
}
