package io.claudeflow.swarm.kit.time;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that leaves out the time in which this process could not run. A suspended laptop stops {@link System#nanoTime} and not
 * the wall clock, whereas SIGSTOP and a paused virtual machine stop neither. A thread reads both every second, so a longer gap in one of them
 * is a pause. Any thread.
 *
 * <p>Use it to decide when to give up on others. Do not use it for a lease that this process holds, unless its grantor is in the same process:
 * another process may have run during the pause.
 */
public final class AwakeClock {
    private static final Duration READ_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MIN_PAUSE = READ_INTERVAL.multipliedBy(2);
    /** After a pause, tokens are renewed and the network is back within about this time. */
    private static final Duration WAKE_UP_PERIOD = Duration.ofSeconds(10);

    /** The clock of this process. */
    public static final AwakeClock SYSTEM = started();

    private final LongSupplier monotonicNanos;
    private final LongSupplier wallMillis;
    private long lastMonotonic;
    private long lastWall;
    private long awake;
    private long slept;
    private long wakingUntil;

    /** A clock without a thread, for tests. It has to be read at least every two seconds. */
    public AwakeClock(LongSupplier monotonicNanos, LongSupplier wallMillis) {
        this.monotonicNanos = monotonicNanos;
        this.wallMillis = wallMillis;
        lastMonotonic = monotonicNanos.getAsLong();
        lastWall = wallMillis.getAsLong();
        awake = lastMonotonic;
        wakingUntil = awake;
    }

    private static AwakeClock started() {
        var clock = new AwakeClock(System::nanoTime, System::currentTimeMillis);
        // A virtual thread would wait for others that are computing. The thread outlives the local pod that happens to start it.
        var reader = Thread.ofPlatform()
                .daemon()
                .name("awake-clock")
                .inheritInheritableThreadLocals(false)
                .unstarted(() -> {
                    while (true) {
                        LockSupport
                                .parkNanos(TimeUnit.MILLISECONDS.toNanos(AlignedTimers.next(READ_INTERVAL.toMillis())));
                        clock.advance();
                    }
                });
        reader.setContextClassLoader(null);
        reader.start();
        return clock;
    }

    /** As with {@link System#nanoTime}, only differences have a meaning. */
    public synchronized long nanos() {
        advance();
        return awake;
    }

    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos());
    }

    /** The length of all pauses so far. */
    public synchronized Duration slept() {
        advance();
        return Duration.ofNanos(slept);
    }

    /** Whether a pause has ended within the last ten seconds. */
    public synchronized boolean wakingUp() {
        return nanos() - wakingUntil < 0;
    }

    private synchronized void advance() {
        long monotonic = monotonicNanos.getAsLong();
        long wall = wallMillis.getAsLong();
        long elapsed = monotonic - lastMonotonic;
        long gap = Math.max(elapsed, TimeUnit.MILLISECONDS.toNanos(wall - lastWall));
        lastMonotonic = monotonic;
        lastWall = wall;
        if (elapsed <= MIN_PAUSE.toNanos()) {
            awake += elapsed;
        }
        if (gap > MIN_PAUSE.toNanos()) {
            slept += gap;
            wakingUntil = awake + WAKE_UP_PERIOD.toNanos();
        }
    }
}
