package io.claudeflow.swarm.mesh.autoscaler;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metrics of {@code spec.autoscaling.metrics} that the autoscaler computes from the ledger's samples. */
public enum LedgerMetric {
    /** Steps that wait for an agent. */
    TASK_QUEUE_DEPTH(Unit.AMOUNT),
    /** Tasks of which no step runs. */
    PENDING_TASKS(Unit.AMOUNT),
    /** Steps that end per second. */
    TASK_THROUGHPUT(Unit.AMOUNT),
    /** The mean time that steps ran. */
    AVG_TASK_DURATION(Unit.SECONDS),
    /** The mean time that steps waited. */
    TASK_LATENCY(Unit.SECONDS),
    /** The share of ended steps that failed. */
    TASK_ERROR_RATE(Unit.SHARE);

    /** What a metric's value is. The target of an amount is per agent; the others are compared with the value itself. */
    public enum Unit {
        AMOUNT,
        SECONDS,
        SHARE
    }

    private static final Map<String, LedgerMetric> BY_NAME = Stream.of(values())
            .collect(Collectors.toUnmodifiableMap(metric -> metric.name().toLowerCase(Locale.ROOT), metric -> metric));

    private final Unit unit;

    LedgerMetric(Unit unit) {
        this.unit = unit;
    }

    /** The metric with that name in a spec, which is the constant's name in lower case; empty for any other name. */
    public static Optional<LedgerMetric> of(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    public Unit unit() {
        return unit;
    }
}
