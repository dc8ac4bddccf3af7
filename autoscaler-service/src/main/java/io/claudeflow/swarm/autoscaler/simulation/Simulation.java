package io.claudeflow.swarm.autoscaler.simulation;

import io.claudeflow.swarm.autoscaler.forecast.ErrorBudget;
import io.claudeflow.swarm.mesh.autoscaler.LedgerMetric;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.mesh.autoscaler.SimulationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Replays one trace under several policies, all within the bounds of the given one.
 *
 * @param delay seconds from the order of an agent until it is ready
 * @param initial the agents that are ready at first
 * @param warmUp the first seconds, which do not count
 */
public record Simulation(Trace trace, ScalingPolicy policy, double delay, int slots, int initial, int warmUp) {
    /** The best fixed size is the smallest with which at most this share of the steps is late. */
    private static final double ON_TIME = 0.01;
    /** A simulation ends at the latest this many seconds after the last arrival. */
    private static final int TAIL = 86_400;

    /** The metrics of the policy that cannot be computed from a trace, and are left out. */
    public List<ScalingPolicy.Metric> unknown() {
        return policy.metrics()
                .stream()
                .filter(metric -> !metric.query().isEmpty()
                        || LedgerMetric.of(metric.name()).isEmpty() && !metric.name().equals(ScalingPolicy.UTILIZATION))
                .toList();
    }

    public SimulationResult own() {
        var known = new ArrayList<>(policy.metrics());
        known.removeAll(unknown());
        return run("spec", initial, policy.warm(),
                new Scaler.Own(new ScalingPolicy(policy.min(), policy.max(), known, "", policy.warm(),
                        policy.prediction(), policy.behavior())));
    }

    public List<SimulationResult> all() {
        return List.of(own(), run("HPA", initial, 0, new Scaler.Hpa(false, initial)),
                run("KEDA", initial, 0, new Scaler.Hpa(true, initial)),
                run("KPA", initial, 0, new Scaler.Kpa()), bestFixed());
    }

    /** The smallest fixed size that is on time, or else the largest allowed one. Nobody could know it beforehand. */
    private SimulationResult bestFixed() {
        int tooSmall = Math.max(1, policy.min()) - 1;
        int enough = policy.max();
        while (enough - tooSmall > 1) {
            int size = (tooSmall + enough) / 2;
            if (fixed(size).late() <= ON_TIME) {
                enough = size;
            } else {
                tooSmall = size;
            }
        }
        return fixed(enough);
    }

    private SimulationResult fixed(int size) {
        return run("fixed " + size, size, 0, (_, _, _) -> size);
    }

    private SimulationResult run(String name, int first, int warm, Scaler scaler) {
        var steps = trace.steps();
        var swarm = new SimulatedSwarm(trace, slots, warm);
        swarm.scale(first, 0);
        var sizes = IntStream.builder();
        var queued = IntStream.builder();
        double paidBefore = 0;
        double standbyBefore = 0;
        int changes = 0;
        int starts = 0;
        for (int now = 1; !swarm.done() && now < steps.getLast().time() + TAIL; now++) {
            var load = swarm.runUntil(now);
            int size = Math.clamp(scaler.size(now, load, swarm), policy.min(), policy.max());
            if (now <= warmUp) {
                paidBefore = swarm.paid();
                standbyBefore = swarm.standingBy();
            } else {
                changes += size == swarm.size() ? 0 : 1;
                starts += Math.max(0, size - swarm.size());
                sizes.add(size);
                queued.add(load.queued());
            }
            swarm.scale(size, delay);
        }
        double late = IntStream.range(0, steps.size())
                .filter(at -> steps.get(at).time() >= warmUp)
                .map(at -> swarm.waited(at) > ErrorBudget.LATE ? 1 : 0)
                .average()
                .orElse(0);
        return new SimulationResult(name, late, (swarm.paid() - paidBefore) / 3_600,
                (swarm.standingBy() - standbyBefore) / 3_600,
                changes, starts, sizes.build().toArray(),
                queued.build().toArray());
    }
}
