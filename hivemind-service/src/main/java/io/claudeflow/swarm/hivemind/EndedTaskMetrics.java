package io.claudeflow.swarm.hivemind;

import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the tasks that end while this replica leads. Prometheus' {@code rate} sees an increase only between two samples, so every series
 * here begins at 0. Any thread.
 */
final class EndedTaskMetrics {
    /** How long the first failures of a name are shown as 0: at least one scrape at Prometheus' default interval. */
    static final Duration DELAY = Duration.ofMinutes(1);
    /** How long a name is kept after its last failure. */
    static final Duration KEPT = Duration.ofHours(1);

    /** Reasons for which the swarm has failed to run a script. */
    private static final List<String> OF_SWARM = List.of("AgentLost", "NodeRestart", "PodGone", "QueueTimeout",
            "StartTimeout");
    /** The common ones of all other reasons. */
    private static final List<String> OF_SCRIPT = List.of("ExitCode", "TimedOut", "NotStarted", "SubtaskFailed",
            "DeadlineExceeded", "Undecided");

    private final InstantSource clock;
    private final Map<List<String>, Double> byOutcome = new HashMap<>();
    private final Map<String, Failures> byName = new HashMap<>();
    /** All failures that were ever counted under a name. */
    private long named;

    private record Failures(long count, Instant first, Instant last) {}

    EndedTaskMetrics(InstantSource clock) {
        this.clock = clock;
        byOutcome.put(labels(TaskPhase.COMPLETED, ""), 0.0);
        byOutcome.put(labels(TaskPhase.CANCELLED, "Cancelled"), 0.0);
        Stream.concat(OF_SWARM.stream(), OF_SCRIPT.stream())
                .forEach(reason -> byOutcome.put(labels(TaskPhase.FAILED, reason), 0.0));
    }

    private static List<String> labels(TaskPhase phase, String reason) {
        var cause = phase != TaskPhase.FAILED ? "" : OF_SWARM.contains(reason) ? "swarm" : "script";
        return List.of(phase.name().toLowerCase(Locale.ROOT), reason, cause);
    }

    synchronized void ended(String name, TaskPhase phase, @Nullable String reason) {
        byOutcome.merge(labels(phase, reason == null ? "" : reason), 1.0, Double::sum);
        if (phase == TaskPhase.FAILED && (byName.size() < Metrics.MAX_LABEL_VALUES - 1 || byName.containsKey(name))) {
            var now = clock.instant();
            byName.merge(name, new Failures(1, now, now),
                    (before, _) -> new Failures(before.count() + 1, before.first(), now));
            named++;
        }
    }

    /** By outcome, reason and cause. */
    synchronized Map<List<String>, Double> byOutcome() {
        return Map.copyOf(byOutcome);
    }

    /** @param total the ledger's count under all leaders; what has no name here is reported as {@code other} */
    synchronized Map<List<String>, Double> failuresByName(long total) {
        var now = clock.instant();
        byName.values().removeIf(failures -> failures.last().plus(KEPT).isBefore(now));
        var values = new HashMap<List<String>, Double>();
        byName.forEach((name, failures) -> values.put(List.of(name),
                failures.first().plus(DELAY).isAfter(now) ? 0.0 : failures.count()));
        values.merge(List.of(Metrics.OTHER), (double) Math.max(0, total - named), Double::sum);
        return values;
    }
}
