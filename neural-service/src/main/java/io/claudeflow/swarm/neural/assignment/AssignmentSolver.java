package io.claudeflow.swarm.neural.assignment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Minimises the mean completion time of tasks on unrelated agents, exactly. A task that is the k-th from the end of its agent's list delays
 * k tasks, so this is a matching of tasks and such slots (Horn, 1973), found by shortest augmenting paths. Each agent has one free slot at a
 * time, because further ones cost more: O(n² (n + m)).
 */
final class AssignmentSolver {
    private static final int FREE = -1;

    private static final class Slot {
        final int agent;
        final int fromEnd;
        int task = FREE;
        /** Its dual variable. */
        double price;
        double distance;
        boolean reached;
        @Nullable
        Slot previous;

        Slot(int agent, int fromEnd) {
            this.agent = agent;
            this.fromEnd = fromEnd;
        }

        double cost(double[] seconds) {
            return fromEnd * seconds[agent] + price;
        }
    }

    private AssignmentSolver() {}

    /** The agent of each task, from the seconds by task and agent. Each agent does its shortest task first. */
    static int[] solve(double[][] seconds, int agents) {
        var slots = new ArrayList<Slot>();
        IntStream.range(0, agents).forEach(agent -> slots.add(new Slot(agent, 1)));
        for (int task = 0; task < seconds.length; task++) {
            var free = nearestFree(slots, seconds, task);
            slots.stream().filter(slot -> slot.reached).forEach(slot -> slot.price += free.distance - slot.distance);
            for (var slot = free; slot != null; slot = slot.previous) {
                slot.task = slot.previous == null ? task : slot.previous.task;
            }
            slots.add(new Slot(free.agent, free.fromEnd + 1));
        }
        var chosen = new int[seconds.length];
        slots.stream().filter(slot -> slot.task != FREE).forEach(slot -> chosen[slot.task] = slot.agent);
        return chosen;
    }

    /** Dijkstra's search for the cheapest chain of moves that makes room for the task. */
    private static Slot nearestFree(List<Slot> slots, double[][] seconds, int task) {
        for (var slot : slots) {
            slot.distance = slot.cost(seconds[task]);
            slot.reached = false;
            slot.previous = null;
        }
        while (true) {
            var nearest = slots.stream()
                    .filter(slot -> !slot.reached)
                    .min(Comparator.comparingDouble(slot -> slot.distance))
                    .orElseThrow();
            if (nearest.task == FREE) {
                return nearest;
            }
            nearest.reached = true;
            var moved = seconds[nearest.task];
            for (var slot : slots) {
                double distance = nearest.distance + slot.cost(moved) - nearest.cost(moved);
                if (!slot.reached && distance < slot.distance) {
                    slot.distance = distance;
                    slot.previous = nearest;
                }
            }
        }
    }
}
