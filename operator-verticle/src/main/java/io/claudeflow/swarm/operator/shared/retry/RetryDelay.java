package io.claudeflow.swarm.operator.shared.retry;

import io.claudeflow.swarm.kit.retry.Backoff;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Backoff per resource: the delay is at most the time for which it has been failing, so that delays roughly double, however often it is
 * retried in between. Random jitter shortens each delay, because one cause often affects many resources.
 */
public final class RetryDelay {
    public static final Duration MIN_DELAY = Duration.ofMillis(500);
    static final Duration MAX_DELAY = Duration.ofSeconds(30);

    private final LongSupplier nanoTime;
    private final Map<String, Long> failingSince = new ConcurrentHashMap<>();

    public RetryDelay(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the delay after another failure. */
    public Duration next(String uid) {
        long now = nanoTime.getAsLong();
        long failing = now - failingSince.computeIfAbsent(uid, _ -> now);
        return Duration.ofMillis(
                Backoff.jittered(Duration.ofNanos(Math.clamp(failing, MIN_DELAY.toNanos(), MAX_DELAY.toNanos()))));
    }

    /** Resets the backoff after a success, or when the resource is gone. */
    public void end(String uid) {
        failingSince.remove(uid);
    }
}
