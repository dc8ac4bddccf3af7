package io.claudeflow.swarm.hivemind.leader.llm;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Keeps the requests to one provider within the swarm's limit per minute, and within the pauses that the provider asks for. Times are monotonic milliseconds. */
final class RateWindow {
    private static final long MINUTE = 60_000;
    /** A request reaches the provider later than it is admitted, and the first ones seconds later, because they open connections and load classes. */
    private static final long USUAL_DELAY = 1_000;
    private static final long COLD_DELAY = 5_000;
    /** A provider's clock may be coarser than ours. */
    private static final long MARGIN = 100;
    /** After a hold, calls go one by one at this distance, so that they reach the provider in the order of their priorities. */
    private static final long PACE = 50;
    private static final long PACED_FOR = 10_000;

    private final NavigableSet<Counted> counted = new TreeSet<>(
            Comparator.comparingLong(Counted::until).thenComparingLong(Counted::id));
    private final Map<Long, Counted> byId = new HashMap<>();
    private long unnamed;
    private long warmUntil = Long.MIN_VALUE;
    private long coldUntil;
    private long notBefore = Long.MIN_VALUE;
    private long pacedUntil = Long.MIN_VALUE;

    private record Counted(long id, long until) {}

    /** @param perMinute null: there is no limit */
    boolean isOpen(@Nullable Integer perMinute, long now) {
        while (!counted.isEmpty() && counted.first().until() <= now) {
            byId.remove(counted.removeFirst().id());
        }
        return now >= notBefore && (perMinute == null || perMinute == 0 || counted.size() < perMinute);
    }

    void hold(Duration pause, long now) {
        if (pause.isPositive()) {
            notBefore = Math.max(notBefore, now + pause.toMillis());
            pacedUntil = notBefore + PACED_FOR;
        }
    }

    void started(long id, boolean limited, long now) {
        if (limited) {
            coldUntil = now > warmUntil ? now + MINUTE : coldUntil;
            warmUntil = now + 2 * MINUTE;
            count(id, now + MINUTE + (now < coldUntil ? COLD_DELAY : USUAL_DELAY));
        }
        if (now < pacedUntil) {
            notBefore = now + PACE;
        }
    }

    /** A request that has ended has reached the provider by now, so it counts for no longer than another minute. */
    void ended(long id, long now) {
        var known = byId.get(id);
        if (known != null && now + MINUTE + MARGIN < known.until()) {
            counted.remove(known);
            count(id, now + MINUTE + MARGIN);
        }
    }

    /** Counts calls that an earlier leader has admitted. */
    void startedEarlier(long time, long calls) {
        LongStream.range(0, calls).forEach(_ -> count(--unnamed, time + MINUTE + USUAL_DELAY));
    }

    private void count(long id, long until) {
        var request = new Counted(id, until);
        counted.add(request);
        byId.put(id, request);
    }
}
