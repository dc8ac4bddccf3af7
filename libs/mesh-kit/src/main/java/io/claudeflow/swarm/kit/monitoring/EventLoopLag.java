package io.claudeflow.swarm.kit.monitoring;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures the lag of an event loop: how late a timer fires. Reports the longest lag of the last 10 to 20 s, so that no peak between two
 * scrapes is missed.
 */
final class EventLoopLag {
    private static final long PERIOD_MS = 1_000;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicLong current = new AtomicLong();
    private final AtomicLong previous = new AtomicLong();
    private long windowStart = System.nanoTime();
    private long expected;

    private EventLoopLag(long firstMillis) {
        expected = windowStart + TimeUnit.MILLISECONDS.toNanos(firstMillis);
    }

    /** Measures the event loop of the calling verticle until it is undeployed. */
    static void measure(Vertx vertx, Metrics metrics) {
        long first = AlignedTimers.next(PERIOD_MS);
        var lag = new EventLoopLag(first);
        vertx.setPeriodic(first, PERIOD_MS, _ -> lag.tick());
        metrics.read(Metrics.EVENT_LOOP_LAG, () -> Map.of(List.of(), lag.seconds()));
    }

    private void tick() {
        long now = System.nanoTime();
        current.accumulateAndGet(Math.max(0, now - expected), Math::max);
        // The timer has a fixed rate, so the delay of one tick does not postpone the next.
        expected += TimeUnit.MILLISECONDS.toNanos(PERIOD_MS);
        if (now - windowStart > WINDOW_NANOS) {
            windowStart = now;
            previous.set(current.getAndSet(0));
        }
    }

    private double seconds() {
        return Math.max(current.get(), previous.get()) / 1e9;
    }
}
