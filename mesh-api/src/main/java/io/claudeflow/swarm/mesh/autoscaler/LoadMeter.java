package io.claudeflow.swarm.mesh.autoscaler;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Turns the events of steps into samples, for the hive-mind and for simulations. Times are monotonic seconds. One thread.
 *
 * @param <K> identifies an attempt
 */
public final class LoadMeter<K> {
    private static final int LISTED = 1_000;
    /** The number of tasks that a queue names. */
    private static final int NAMED = 3;

    private final Map<K, Attempt> open = new LinkedHashMap<>();
    private final List<Attempt> ends = new ArrayList<>();
    private double sampled;
    private double counted;
    private double area;
    private int running;
    private int arrived;
    private int ended;
    private int failed;

    private static final class Attempt {
        final double arrival;
        final String agentType;
        final String task;
        double start = Double.POSITIVE_INFINITY;
        double end = Double.POSITIVE_INFINITY;

        Attempt(double arrival, String task, String agentType) {
            this.task = task;
            this.agentType = agentType;
            this.arrival = arrival;
        }

        LoadSample.Timing at(double now) {
            return new LoadSample.Timing(now - arrival, Math.min(start, now) - arrival,
                    Math.max(0, Math.min(end, now) - start), awaitsType() ? agentType : null);
        }

        boolean awaitsType() {
            return Double.isInfinite(start) && !agentType.isEmpty();
        }
    }

    public LoadMeter(double now) {
        sampled = now;
        counted = now;
    }

    /** An attempt waits or runs; saying so again changes nothing. */
    public void open(K key, String agentType, boolean runs, double now) {
        open(key, "", agentType, runs, now);
    }

    /** The same with the name of the attempt's task, for explanations. */
    public void open(K key, String task, String agentType, boolean runs, double now) {
        advance(now);
        var attempt = open.get(key);
        if (attempt == null) {
            attempt = new Attempt(now, task, agentType);
            open.put(key, attempt);
            arrived++;
        }
        if (runs && attempt.start > now) {
            attempt.start = now;
            running++;
        }
    }

    public void close(K key, boolean failure, double now) {
        advance(now);
        var attempt = open.remove(key);
        if (attempt != null && attempt.start <= now) {
            attempt.end = now;
            running--;
            failed += failure ? 1 : 0;
            if (ended++ < LISTED) {
                ends.add(attempt);
            }
        }
    }

    /**
     * What has happened since the last call.
     *
     * @param voters by agent type, the most that a task waits for
     */
    public LoadSample sample(double now, int pendingTasks, Map<String, Integer> voters) {
        advance(now);
        var some = new ArrayList<LoadSample.Timing>();
        int stride = Math.ceilDiv(open.size(), LISTED);
        var types = new HashMap<>(voters);
        int at = 0;
        for (var attempt : open.values()) {
            if (types.size() < LISTED) {
                types.putIfAbsent(attempt.agentType, 1);
            }
            if (at++ % stride == 0) {
                some.add(attempt.at(now));
            }
        }
        var sample = new LoadSample(arrived, now > sampled ? area / (now - sampled) : open.size(),
                open.size() - running, running,
                pendingTasks, ended, failed, some, ends.stream().map(attempt -> attempt.at(now)).toList(), types,
                queues());
        ends.clear();
        sampled = now;
        area = 0;
        arrived = 0;
        ended = 0;
        failed = 0;
        return sample;
    }

    private Map<String, LoadSample.Queue> queues() {
        var steps = new HashMap<String, Integer>();
        var tasks = new HashMap<String, Set<String>>();
        for (var attempt : open.values()) {
            if (attempt.awaitsType() && (steps.size() < LISTED || steps.containsKey(attempt.agentType))) {
                steps.merge(attempt.agentType, 1, Integer::sum);
                var names = tasks.computeIfAbsent(attempt.agentType, _ -> new TreeSet<>());
                if (names.size() < NAMED) {
                    names.add(attempt.task);
                }
            }
        }
        var queues = new HashMap<String, LoadSample.Queue>();
        tasks.forEach((type, names) -> queues.put(type,
                new LoadSample.Queue(steps.getOrDefault(type, 0), List.copyOf(names))));
        return queues;
    }

    private void advance(double now) {
        area += open.size() * (now - counted);
        counted = now;
    }
}
