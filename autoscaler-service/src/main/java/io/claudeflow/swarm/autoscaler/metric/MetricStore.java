package io.claudeflow.swarm.autoscaler.metric;

import io.claudeflow.swarm.mesh.autoscaler.LedgerMetric;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The metrics of the ledger's last minute, and the last value of each custom one. */
public final class MetricStore {
    /** Means of durations and rates are over this many samples, one per second. */
    private static final int WINDOW = 60;
    /** Utilization is averaged over this many samples, which is the period of Kubernetes' own autoscaler. */
    private static final int UTILIZATION_WINDOW = 15;
    /** After this many seconds without a sample, the ledger's metrics are missing. A change of leader takes less. */
    private static final int LEDGER_SILENT = 10;
    /** A custom value holds for this many seconds, as a sample does in Prometheus. */
    private static final int CUSTOM_EXPIRES = 300;

    private final Deque<LoadSample> samples = new ArrayDeque<>();
    private final Map<String, Reported> custom = new HashMap<>();
    private double heard = Double.NEGATIVE_INFINITY;

    private record Reported(double time, Reading reading) {}

    public void observe(double now, LoadSample sample) {
        if (samples.size() == WINDOW) {
            samples.remove();
        }
        samples.add(sample);
        heard = now;
    }

    /** Removes from the samples so far what the swarm cannot serve. */
    public void restrict(ServableLoad servable) {
        var all = List.copyOf(samples);
        samples.clear();
        all.forEach(sample -> samples.add(servable.of(sample)));
    }

    public void report(double now, String name, Reading reading) {
        custom.values().removeIf(old -> now - old.time() > CUSTOM_EXPIRES);
        custom.put(name, new Reported(now, reading));
    }

    /** Empty while the hive-mind is silent. */
    public Optional<LoadSample> load(double now) {
        return now - heard > LEDGER_SILENT ? Optional.empty() : Optional.of(samples.getLast());
    }

    /**
     * The recent mean of the running and queued steps, where each second counts with at most {@code slots}. Call it only while there is a
     * {@link #load}.
     */
    public double wantedSlots(int slots) {
        return samples.reversed()
                .stream()
                .limit(UTILIZATION_WINDOW)
                .mapToDouble(sample -> Math.min(slots, sample.mean()))
                .sum() / UTILIZATION_WINDOW;
    }

    public Reading read(double now, ScalingPolicy.Metric metric) {
        var ledger = LedgerMetric.of(metric.name());
        if (ledger.isPresent() && metric.query().isEmpty()) {
            return load(now).isEmpty()
                    ? new Reading.Missing("the hive-mind is silent")
                    : Reading.of(value(ledger.get()));
        }
        var reported = custom.get(metric.name());
        if (reported != null && now - reported.time() <= CUSTOM_EXPIRES) {
            return reported.reading();
        }
        return new Reading.Missing(metric.query().isEmpty()
                ? "no value was sent in the last 5 minutes; see swarm-agent metric"
                : "Prometheus has not answered yet");
    }

    private double value(LedgerMetric metric) {
        return switch (metric) {
            case TASK_QUEUE_DEPTH -> samples.getLast().queued();
            case PENDING_TASKS -> samples.getLast().pendingTasks();
            case TASK_THROUGHPUT -> sum(LoadSample::ended) / samples.size();
            case AVG_TASK_DURATION -> ends().mapToDouble(LoadSample.Timing::ran).average().orElse(0);
            case TASK_LATENCY -> latency();
            case TASK_ERROR_RATE -> sum(LoadSample::failed) / Math.max(1, sum(LoadSample::ended));
        };
    }

    /** Steps that still wait count too: otherwise a swarm that does nothing would have no latency. */
    private double latency() {
        return Stream.concat(ends(), samples.getLast().open().stream().filter(step -> step.ran() == 0))
                .mapToDouble(LoadSample.Timing::waited)
                .average()
                .orElse(0);
    }

    private Stream<LoadSample.Timing> ends() {
        return samples.stream().flatMap(sample -> sample.ends().stream());
    }

    private double sum(ToDoubleFunction<LoadSample> value) {
        return samples.stream().mapToDouble(value).sum();
    }
}
