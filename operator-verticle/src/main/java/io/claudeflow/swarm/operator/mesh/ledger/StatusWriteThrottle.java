package io.claudeflow.swarm.operator.mesh.ledger;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Limits how often statuses are written. Urgent changes are written at once. Others wait for a settling time, so that short-lived states
 * cost no write, then for an interval per resource and a token bucket shared by all resources. Any thread.
 */
public final class StatusWriteThrottle {
    private static final int PER_SECOND = 50;

    private final Duration settling;
    private final Duration interval;
    private final int perSecond;
    private final LongSupplier nanoTime;
    private final Map<String, Long> writtenAt = new ConcurrentHashMap<>();
    private final Map<String, Long> waitingSince = new ConcurrentHashMap<>();
    private double tokens;
    private long filledAt;

    /**
     * Creates a throttle with {@value #PER_SECOND} writes per second.
     *
     * @param settling how long a change that is not urgent waits for a newer one
     * @param interval minimum time between two writes of one resource that are not urgent
     */
    public StatusWriteThrottle(Duration settling, Duration interval, LongSupplier nanoTime) {
        this(settling, interval, PER_SECOND, nanoTime);
    }

    /** @param perSecond writes per second for all resources together; the bucket holds twice as many */
    public StatusWriteThrottle(Duration settling, Duration interval, int perSecond, LongSupplier nanoTime) {
        this.settling = settling;
        this.interval = interval;
        this.perSecond = perSecond;
        this.tokens = 2 * perSecond;
        this.nanoTime = nanoTime;
        this.filledAt = nanoTime.getAsLong();
    }

    /** Time to wait before the write; zero: write now, and the write is counted. */
    public Duration next(String uid, boolean urgent) {
        long now = nanoTime.getAsLong();
        var last = writtenAt.get(uid);
        if (!urgent) {
            long waited = now - waitingSince.computeIfAbsent(uid, _ -> now);
            long left = Math.max(settling.toNanos() - waited, last == null ? 0 : interval.toNanos() - (now - last));
            if (left > 0) {
                return Duration.ofNanos(left);
            }
            if (!take(now)) {
                return interval;
            }
        }
        waitingSince.remove(uid);
        writtenAt.put(uid, now);
        return Duration.ZERO;
    }

    /** Drops the resource's history after its end. */
    public void forget(String uid) {
        writtenAt.remove(uid);
        waitingSince.remove(uid);
    }

    private synchronized boolean take(long now) {
        tokens = Math.min(2 * perSecond, tokens + (now - filledAt) * perSecond / 1e9);
        filledAt = now;
        if (tokens < 1) {
            return false;
        }
        tokens--;
        return true;
    }
}
