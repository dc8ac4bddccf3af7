package io.claudeflow.swarm.autoscaler.forecast;

import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import java.util.ArrayDeque;
import java.util.Deque;

/** Measures the time from the order of an agent until it is ready. Agents start in order, and scale-in cancels the last orders. */
final class StartupDelay {
    /** The delay in seconds that is assumed until an agent has started. It is usual on a node that has the image. */
    static final int ASSUMED = 20;
    /** The number of starts whose median counts. */
    private static final int KEPT = 15;

    private final Deque<Integer> orders = new ArrayDeque<>();
    private final Deque<Integer> measured = new ArrayDeque<>();
    private int size = Integer.MAX_VALUE;

    void observe(int now, Fleet fleet) {
        for (int added = size; added < fleet.size(); added++) {
            orders.add(now);
        }
        for (int removed = fleet.size(); removed < size && !orders.isEmpty(); removed++) {
            orders.removeLast();
        }
        size = fleet.size();
        while (orders.size() > fleet.starting()) {
            measured.add(Math.max(1, now - orders.remove()));
            if (measured.size() > KEPT) {
                measured.remove();
            }
        }
    }

    void restore(int seconds) {
        if (measured.isEmpty()) {
            measured.add(seconds);
        }
    }

    /** The median, in whole seconds between the samples that showed order and readiness; at least 1. */
    int seconds() {
        return measured.stream().sorted().skip(measured.size() / 2).findFirst().orElse(ASSUMED);
    }
}
