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
    /** Sums of shares such as a third are not exact. */
    private static final double ROUNDING = 1e-4;

    private final Map<K, Attempt> open = new LinkedHashMap<>();
    private final List<Attempt> ends = new ArrayList<>();
    private double sampled;
    private double counted;
    private double area;
    /** These four add up the shares of an agent that attempts take. */
    private double all;
    private double running;
    private double waitingPrompts;
    private double arrived;
    private boolean providerLimited;
    private int ended;
    private int failed;

    /**
     * What an attempt needs.
     *
     * @param share of one agent
     * @param prompt whether it also needs a language model
     */
    public record Demand(double share, boolean prompt) {
        private static final Demand WHOLE = new Demand(1, false);

        private double promptShare() {
            return prompt ? share : 0;
        }
    }

    private static final class Attempt {
        final double arrival;
        final String agentType;
        final String task;
        final Demand demand;
        double start = Double.POSITIVE_INFINITY;
        double end = Double.POSITIVE_INFINITY;

        Attempt(double arrival, String task, String agentType, Demand demand) {
            this.demand = demand;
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
        open(key, task, agentType, Demand.WHOLE, runs, now);
    }

    /** The same for an attempt that does not take a whole agent. */
    public void open(K key, String task, String agentType, Demand demand, boolean runs, double now) {
        advance(now);
        var attempt = open.get(key);
        if (attempt == null) {
            attempt = new Attempt(now, task, agentType, demand);
            open.put(key, attempt);
            arrived += demand.share;
            all += demand.share;
            waitingPrompts += demand.promptShare();
        }
        if (runs && attempt.start > now) {
            attempt.start = now;
            running += attempt.demand.share;
            waitingPrompts -= attempt.demand.promptShare();
        }
    }

    public void close(K key, boolean failure, double now) {
        advance(now);
        var attempt = open.remove(key);
        if (attempt == null) {
            return;
        }
        all -= attempt.demand.share;
        if (attempt.start > now) {
            waitingPrompts -= attempt.demand.promptShare();
        } else {
            attempt.end = now;
            running -= attempt.demand.share;
            failed += failure ? 1 : 0;
            if (ended++ < LISTED) {
                ends.add(attempt);
            }
        }
    }

    /** While a provider is the limit, more agents do not help the prompts that wait, so these do not count. */
    public void providerLimited(boolean limited, double now) {
        advance(now);
        providerLimited = limited;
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
            if (at++ % stride == 0 && counts(attempt)) {
                some.add(attempt.at(now));
            }
        }
        int queued = whole(load() - running);
        var sample = new LoadSample(whole(arrived), now > sampled ? area / (now - sampled) : load(), queued,
                whole(running),
                pendingTasks, ended, failed, some, ends.stream().map(attempt -> attempt.at(now)).toList(), types,
                queues(), providerLimited && queued == 0);
        ends.clear();
        sampled = now;
        area = 0;
        arrived -= sample.arrived();
        ended = 0;
        failed = 0;
        return sample;
    }

    private Map<String, LoadSample.Queue> queues() {
        var steps = new HashMap<String, Double>();
        var tasks = new HashMap<String, Set<String>>();
        for (var attempt : open.values()) {
            if (attempt.awaitsType() && counts(attempt)
                    && (steps.size() < LISTED || steps.containsKey(attempt.agentType))) {
                steps.merge(attempt.agentType, attempt.demand.share, Double::sum);
                var names = tasks.computeIfAbsent(attempt.agentType, _ -> new TreeSet<>());
                if (names.size() < NAMED) {
                    names.add(attempt.task);
                }
            }
        }
        var queues = new HashMap<String, LoadSample.Queue>();
        tasks.forEach((type, names) -> queues.put(type,
                new LoadSample.Queue(whole(steps.getOrDefault(type, 0.0)), List.copyOf(names))));
        return queues;
    }

    private void advance(double now) {
        area += load() * (now - counted);
        counted = now;
    }

    private double load() {
        return open.isEmpty() ? 0 : all - (providerLimited ? waitingPrompts : 0);
    }

    private boolean counts(Attempt attempt) {
        return !providerLimited || !attempt.demand.prompt || Double.isFinite(attempt.start);
    }

    private static int whole(double shares) {
        return (int) Math.ceil(shares - ROUNDING);
    }
}
