package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Distributes a number of agents over agent types. The order of keys in {@code topologyRatios} has no meaning.
 *
 * <p>The topology's needs come first (hierarchical and star: one coordinator, if a ratio names it), then one agent of each type with a
 * ratio above 0 as long as there are enough, largest ratio first; the rest is distributed by largest remainder.
 */
public final class AgentTypeAllocation {
    /** The type at the root of a hierarchical topology and at the hub of a star. */
    public static final String COORDINATOR = "coordinator";
    /** The size at which every ratio is exact, and so every type has an agent. */
    public static final int ALL_RATIOS = 100;

    private AgentTypeAllocation() {}

    /** Number of agents by type for that total; types with none are left out. */
    public static Map<String, Integer> of(SwarmClusterSpec spec, int total) {
        var autoscaling = spec.autoscaling();
        if (autoscaling != null && !autoscaling.topologyRatios().isEmpty()) {
            return apportion(autoscaling.topologyRatios(), total, needsCoordinator(spec.topology()));
        }
        return standard(spec, total);
    }

    /** Number of agents while {@code spec.replicas} is unset: minAgents, else the default of the topology. */
    public static int defaultSize(SwarmClusterSpec spec) {
        var autoscaling = spec.autoscaling();
        if (autoscaling != null) {
            var least = autoscaling.minAgents();
            if (least != null) {
                return least;
            }
            if (autoscaling.on()) {
                return AutoscalingSpec.DEFAULT_MIN_AGENTS;
            }
        }
        return spec.topology() == Topology.RING ? ring(spec).size() : 3;
    }

    private static boolean needsCoordinator(Topology topology) {
        return topology == Topology.HIERARCHICAL || topology == Topology.STAR;
    }

    /** Default allocation without ratios: one coordinator and workers, only specialists, or the ring's types in turn. */
    private static Map<String, Integer> standard(SwarmClusterSpec spec, int total) {
        var allocation = new LinkedHashMap<String, Integer>();
        switch (spec.topology()) {
            case HIERARCHICAL -> led(allocation, "coder", total);
            case STAR -> led(allocation, "executor", total);
            case MESH -> put(allocation, "specialist", total);
            case RING -> {
                var types = ring(spec);
                for (int i = 0; i < total; i++) {
                    allocation.merge(types.get(i % types.size()), 1, Integer::sum);
                }
            }
        }
        return allocation;
    }

    private static void led(Map<String, Integer> allocation, String worker, int total) {
        put(allocation, COORDINATOR, Math.min(1, total));
        put(allocation, worker, Math.max(0, total - 1));
    }

    private static void put(Map<String, Integer> allocation, String type, int count) {
        if (count > 0) {
            allocation.put(type, count);
        }
    }

    /** Agent types in ring order. */
    public static List<String> ring(SwarmClusterSpec spec) {
        return spec.ringOrder().isEmpty()
                ? List.of("planner", "validator", "executor", "monitor")
                : spec.ringOrder().stream().distinct().toList();
    }

    private static Map<String, Integer> apportion(Map<String, Integer> ratios, int total, boolean coordinatorFirst) {
        var seats = new ArrayList<Seats>();
        ratios.entrySet()
                .stream()
                .filter(ratio -> ratio.getValue() > 0)
                .sorted(Map.Entry.<String, Integer>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .forEach(ratio -> seats.add(new Seats(ratio.getKey(), ratio.getValue(), total)));
        if (coordinatorFirst) {
            seats.sort(Comparator.comparing(seat -> !seat.type.equals(COORDINATOR)));
        }
        int left = total;
        for (var seat : seats) {
            seat.least = Math.min(1, left);
            left -= seat.least;
        }
        distribute(seats, total);
        var allocation = new LinkedHashMap<String, Integer>();
        seats.forEach(seat -> put(allocation, seat.type, seat.count));
        return allocation;
    }

    /** Distributes by largest remainder; no type falls below its minimum. */
    private static void distribute(List<Seats> seats, int total) {
        int given = 0;
        for (var seat : seats) {
            seat.count = Math.max(seat.least, seat.ratio * total / 100);
            given += seat.count;
        }
        for (; given < total; given++) {
            seats.stream()
                    .max(Comparator.<Seats>comparingInt(Seats::remainder)
                            .thenComparingInt(seat -> seat.ratio)
                            .thenComparing(seat -> seat.type, Comparator.reverseOrder()))
                    .orElseThrow().count++;
        }
        for (; given > total; given--) {
            seats.stream()
                    .filter(seat -> seat.count > seat.least)
                    .min(Comparator.<Seats>comparingInt(Seats::remainder).thenComparing(seat -> seat.type))
                    .orElseThrow().count--;
        }
    }

    private static final class Seats {
        final String type;
        final int ratio;
        final int total;
        int least;
        int count;

        Seats(String type, int ratio, int total) {
            this.type = type;
            this.ratio = ratio;
            this.total = total;
        }

        /** Difference between the exact share and the agents allocated, in hundredths of an agent. */
        int remainder() {
            return ratio * total - count * 100;
        }
    }
}
