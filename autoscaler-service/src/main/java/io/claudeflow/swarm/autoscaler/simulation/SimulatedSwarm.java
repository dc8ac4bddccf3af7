package io.claudeflow.swarm.autoscaler.simulation;

import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LoadMeter;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/**
 * A swarm with one queue, first in first out. A step goes to the emptiest ready agent, or else to a warm one. A smaller size first cancels
 * agents that are starting, and then drains the emptiest ones.
 */
final class SimulatedSwarm {
    private final List<Trace.Arrival> steps;
    private final int slots;
    private final double[] waits;
    private final List<Pod> ready = new ArrayList<>();
    private final List<Pod> warm;
    private final BitSet numbers = new BitSet();
    private final Deque<Pod> starting = new ArrayDeque<>();
    private final PriorityQueue<Run> runs = new PriorityQueue<>(Comparator.comparingDouble(Run::end));
    private final LoadMeter<Integer> meter = new LoadMeter<>(0);
    private double now;
    private double paid;

    private int arrived;
    private int started;

    private static final class Pod {
        final int number;
        final double readyAt;
        boolean drains;
        int busy;
        double changed;
        /** Seconds of all its slots since the last {@link #usage}. */
        double worked;

        Pod(int number, double readyAt) {
            this.number = number;
            this.readyAt = readyAt;
        }

        void add(int steps, double now) {
            worked += busy * (now - changed);
            changed = now;
            busy += steps;
        }
    }

    private record Run(double end, int step, Pod pod) {}

    SimulatedSwarm(Trace trace, int slots, int warm) {
        this.warm = Stream.generate(() -> order(0)).limit(warm).toList();
        this.steps = trace.steps();
        this.slots = slots;
        waits = new double[steps.size()];
        Arrays.fill(waits, Double.POSITIVE_INFINITY);
    }

    Fleet fleet() {
        return new Fleet(size(), ready.size(), 0, slots, Map.of(), Map.of(), false, null);
    }

    int size() {
        return ready.size() + starting.size();
    }

    /** Seconds of all agents, from their order to the end of their last step. */
    double paid() {
        return paid;
    }

    /** The part of {@link #paid} for which warm agents had nothing to do; an agent with half of its slots free counts half. */
    double standingBy() {
        warm.forEach(pod -> pod.add(0, now));
        return warm.stream().mapToDouble(pod -> now - pod.worked / slots).sum();
    }

    /** Infinite if the step has not begun. */
    double waited(int step) {
        return waits[step];
    }

    boolean done() {
        return started == steps.size() && runs.isEmpty();
    }

    void scale(int size, double delay) {
        while (size() < size) {
            starting.add(order(now + delay));
        }
        while (size() > size) {
            var pod = starting.isEmpty()
                    ? Collections.min(ready.reversed(), Comparator.comparingInt(one -> one.busy))
                    : starting.removeLast();
            ready.remove(pod);
            pod.drains = true;
            deleteIfDrained(pod);
        }
    }

    /** A new agent gets the lowest free number. */
    private Pod order(double readyAt) {
        var pod = new Pod(numbers.nextClearBit(0), readyAt);
        numbers.set(pod.number);
        return pod;
    }

    private void deleteIfDrained(Pod pod) {
        if (pod.drains && pod.busy == 0) {
            numbers.clear(pod.number);
        }
    }

    LoadSample runUntil(double end) {
        while (true) {
            double arrival = arrived < steps.size() ? steps.get(arrived).time() : Double.POSITIVE_INFINITY;
            double finish = runs.isEmpty() ? Double.POSITIVE_INFINITY : runs.element().end();
            double start = starting.isEmpty() ? Double.POSITIVE_INFINITY : starting.element().readyAt;
            double next = Math.min(Math.min(arrival, finish), Math.min(start, end));
            paid += numbers.cardinality() * (next - now);
            now = next;
            // What happens in the very instant of a sample is not in it.
            if (now == end) {
                return meter.sample(now, arrived - started, Map.of());
            }
            if (now == start) {
                ready.add(starting.remove());
            } else if (now == finish) {
                var run = runs.remove();
                run.pod().add(-1, now);
                deleteIfDrained(run.pod());
                meter.close(run.step(), false, now);
            } else {
                meter.open(arrived++, "", false, now);
            }
            dispatch();
        }
    }

    private void dispatch() {
        for (; started < arrived; started++) {
            var pod = emptiest(ready).or(() -> emptiest(warm)).orElse(null);
            if (pod == null) {
                return;
            }
            pod.add(1, now);
            waits[started] = now - steps.get(started).time();
            runs.add(new Run(now + steps.get(started).duration(), started, pod));
            meter.open(started, "", true, now);
        }
    }

    /** The pod with the fewest steps, if it has a free slot. Among equals it is the one with the lowest number. */
    private Optional<Pod> emptiest(List<Pod> pods) {
        Pod best = null;
        for (var pod : pods) {
            if (best == null || pod.busy < best.busy || pod.busy == best.busy && pod.number < best.number) {
                best = pod;
            }
        }
        return Optional.ofNullable(best).filter(pod -> pod.busy < slots);
    }

    /** The usage that a metrics server would report for the window since the last call. */
    Fleet.Usage usage(int window) {
        double used = 0;
        int measured = 0;
        for (var pod : ready) {
            pod.add(0, now);
            if (now - pod.readyAt >= window) {
                used += pod.worked / window / slots;
                measured++;
            }
            pod.worked = 0;
        }
        return new Fleet.Usage(used, new Fleet.Group(measured, measured),
                new Fleet.Group(size() - measured, size() - measured), new Fleet.Group(0, 0));
    }
}
