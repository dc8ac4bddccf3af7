package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.kit.metrics.Family;
import io.claudeflow.swarm.kit.metrics.Metrics;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Metric families of both operators. */
public final class OperatorMetrics {
    static final Family WRITES = Family.counter("swarm_operator_api_writes_total", "requests",
            "Requests to the API server that change something, renewals of Leases left out.");
    static final Family LEADING = Family.gauge("swarm_operator_leading", "1", "1 while this replica holds its Lease.");

    /** In the order of the documentation's table. */
    public static final List<Family> FAMILIES = List.of(WRITES, LEADING);

    private OperatorMetrics() {}

    static void writes(Metrics metrics, Supplier<Long> writes) {
        metrics.read(WRITES, () -> Map.of(List.of(), (double) writes.get()));
    }

    static void leading(Metrics metrics, BooleanSupplier leading) {
        metrics.read(LEADING, () -> Map.of(List.of(), leading.getAsBoolean() ? 1.0 : 0.0));
    }
}
