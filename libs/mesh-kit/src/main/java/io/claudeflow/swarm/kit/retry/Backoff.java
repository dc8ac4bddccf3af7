package io.claudeflow.swarm.kit.retry;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Exponential back-off: delays that double from a first to a longest one. Not thread-safe. */
public final class Backoff {
    private final Duration first;
    private final Duration longest;
    private Duration next;

    public Backoff(Duration first, Duration longest) {
        this.first = first;
        this.longest = longest;
        next = first;
    }

    /** The next delay. */
    public Duration next() {
        var delay = next;
        next = delay(next, longest, 1);
        return delay;
    }

    /** The delay after so many earlier ones, for callers that count the failures themselves. */
    public static Duration delay(Duration first, Duration longest, int earlier) {
        var delay = first;
        for (int i = 0; i < earlier && delay.compareTo(longest) < 0; i++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(longest) < 0 ? delay : longest;
    }

    /**
     * The next delay in milliseconds with jitter (half of it to all of it, at least 1), so that clients with the same failure do not retry
     * at the same time.
     */
    public long nextJittered() {
        return jittered(next());
    }

    /** A delay in milliseconds, with the same jitter. */
    public static long jittered(Duration delay) {
        long millis = delay.toMillis();
        return Math.max(1, ThreadLocalRandom.current().nextLong(millis / 2, millis + 1));
    }

    /** Starts again with the first delay, after a success. */
    public void reset() {
        next = first;
    }

    /** Goes to the longest delay, after an error that is not temporary. */
    public void skipToLongest() {
        next = longest;
    }
}
