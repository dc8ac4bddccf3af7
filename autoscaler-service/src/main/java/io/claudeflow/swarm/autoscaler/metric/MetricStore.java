package io.claudeflow.swarm.autoscaler.metric;

import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The metrics of the ledger's last minute, and the last value of each custom one. */
public final class MetricStore {
    private static final int WINDOW = 60;
    private static final int UTILIZATION_WINDOW = 15;
    private static final int LEDGER_SILENT = 10;
    private static final int CUSTOM_EXPIRES = 300;
    private static final Map<String, ToDoubleFunction<MetricStore>> LEDGER = Map.of( //
            "task_queue_depth", store -> store.samples.getLast().queued(), //
            "pending_tasks", store -> store.samples.getLast().pendingTasks(), //
            "avg_task_duration", store -> store.ends().mapToDouble(LoadSample.Timing::ran).average().orElse(0), //
            "task_latency", MetricStore::latency, //
            "task_throughput", store -> store.sum(LoadSample::ended) / store.samples.size(), //
            "task_error_rate", store -> store.sum(LoadSample::failed) / Math.max(1, store.sum(LoadSample::ended)));

    private final Deque<LoadSample> samples = new ArrayDeque<>();
    private final Map<String, Reported> custom = new HashMap<>();
    private double heard = Double.NEGATIVE_INFINITY;

    private record Reported(double time, Reading reading) {}

    public static boolean ofLedger(String name) {
        return LEDGER.containsKey(name);
    }

    public void observe(double now, LoadSample sample) {
        if (samples.size() == WINDOW) {
            samples.remove();
        }
        samples.add(sample);
        heard = now;
    }

    public void report(double now, String name, Reading reading) {
        custom.values().removeIf(old -> now - old.time() > CUSTOM_EXPIRES);
        custom.put(name, new Reported(now, reading));
    }

    /** Empty while the hive-mind is silent. */
    public Optional<LoadSample> load(double now) {
        return now - heard > LEDGER_SILENT ? Optional.empty() : Optional.of(samples.getLast());
    }

    /** The mean number of slots that steps took or waited for, of so many. Only while there is a {@link #load}. */
    public double wantedSlots(int slots) {
        return samples.reversed()
                .stream()
                .limit(UTILIZATION_WINDOW)
                .mapToDouble(sample -> Math.min(slots, sample.mean()))
                .sum() / UTILIZATION_WINDOW;
    }

    public Reading read(double now, ScalingPolicy.Metric metric) {
        var ledger = metric.query().isEmpty() ? LEDGER.get(metric.name()) : null;
        if (ledger != null) {
            return load(now).isEmpty()
                    ? new Reading.Missing("the hive-mind is silent")
                    : Reading.of(ledger.applyAsDouble(this));
        }
        var reported = custom.get(metric.name());
        if (reported != null && now - reported.time() <= CUSTOM_EXPIRES) {
            return reported.reading();
        }
        return new Reading.Missing(metric.query().isEmpty()
                ? "nobody has sent it in 5 minutes; see swarm-agent metric"
                : "Prometheus has not answered yet");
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
