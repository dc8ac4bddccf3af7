package io.claudeflow.swarm.autoscaler.hpa;

import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stabilisation windows and rate limits. It learns of changes from the sizes that it is told, so a decision that was never carried out
 * uses up nothing, and growth that somebody else has ordered holds for a window too.
 */
public final class Stabilizer {
    /** Kubernetes' controller decides every so many seconds, and may double the size each time. */
    private static final int SYNC_PERIOD = 15;
    /** The longest {@code periodSeconds} that Kubernetes allows. */
    private static final int MAX_PERIOD_SECONDS = 1_800;
    /** Without a {@code behavior}, Kubernetes lets a small size jump to this one. */
    private static final int FIRST_JUMP = 4;

    private final Deque<Entry> recommendations = new ArrayDeque<>();
    private final Deque<Entry> changes = new ArrayDeque<>();
    private Entry present;

    private record Entry(double time, int agents) {}

    public Stabilizer(double now, int size) {
        present = new Entry(now, size);
        recommendations.add(present);
    }

    /** The time of the last recommendation. */
    public double time() {
        return present.time();
    }

    /** Records a recommendation, and returns the size that all recommendations in the windows allow. */
    public int stabilize(double now, int size, int recommended, ScalingPolicy.@Nullable Behavior behavior) {
        if (size != present.agents()) {
            changes.add(new Entry(present.time(), size - present.agents()));
        }
        if (size > present.agents()) {
            recommendations.add(new Entry(present.time(), size));
        }
        present = new Entry(now, size);
        int up = behavior == null ? 0 : behavior.up().window();
        int down = Objects.requireNonNullElse(behavior, ScalingPolicy.Behavior.DEFAULT).down().window();
        forget(recommendations, now - Math.max(up, down));
        forget(changes, now - MAX_PERIOD_SECONDS);
        int least = recommended;
        int most = recommended;
        for (var earlier : recommendations) {
            least = earlier.time() > now - up ? Math.min(least, earlier.agents()) : least;
            most = earlier.time() > now - down ? Math.max(most, earlier.agents()) : most;
        }
        recommendations.add(new Entry(now, recommended));
        return behavior == null ? most : Math.clamp(size, least, most);
    }

    /** How far the size may move towards the result of {@link #stabilize}. */
    public int limitRate(int wanted, ScalingPolicy.@Nullable Behavior behavior) {
        int size = present.agents();
        if (behavior == null) {
            return Math.min(wanted, Math.max(size, Math.max(2 * sizeBefore(SYNC_PERIOD), FIRST_JUMP)));
        }
        int direction = wanted > size ? 1 : -1;
        var rules = direction > 0 ? behavior.up() : behavior.down();
        var allowed = rules.limits().stream().mapToLong(limit -> {
            long before = sizeBefore(limit.period());
            return direction * (before - size)
                    + (limit.percent() ? Math.ceilDiv(before * limit.value(), 100) : limit.value());
        });
        long step = switch (rules.select()) {
            case MAX -> allowed.max().orElse(Long.MAX_VALUE);
            case MIN -> allowed.min().orElse(Long.MAX_VALUE);
            case DISABLED -> 0;
        };
        return size + direction * Math.clamp(step, 0, Math.abs(wanted - size));
    }

    private int sizeBefore(int seconds) {
        return present.agents() - changes.stream()
                .filter(change -> change.time() > present.time() - seconds)
                .mapToInt(Entry::agents)
                .sum();
    }

    private static void forget(Deque<Entry> entries, double until) {
        while (!entries.isEmpty() && entries.element().time() <= until) {
            entries.remove();
        }
    }
}
