package io.claudeflow.swarm.kit.time;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that leaves out the time in which this process could not run. Suspending a laptop stops {@link System#nanoTime} but not the wall
 * clock, whereas SIGSTOP and pausing a virtual machine stop neither. A background thread reads both clocks every second, so a gap of more than two
 * seconds in either of them is a pause. This class is thread-safe.
 *
 * <p>Use it for timeouts while waiting for others. Do not use it for a lease that this process holds, unless the lease was granted by the same process:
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
    private long awakeNanos;
    private long sleptNanos;
    private long wakeUpEndNanos;

    /** A clock without a thread. It leaves out every gap of more than two seconds between its readings. */
    public AwakeClock(LongSupplier monotonicNanos, LongSupplier wallMillis) {
        this.monotonicNanos = monotonicNanos;
        this.wallMillis = wallMillis;
        lastMonotonic = monotonicNanos.getAsLong();
        lastWall = wallMillis.getAsLong();
        awakeNanos = lastMonotonic;
        wakeUpEndNanos = awakeNanos;
    }

    private static AwakeClock started() {
        var clock = new AwakeClock(System::nanoTime, System::currentTimeMillis);
        // This is a platform thread, because a virtual thread would have to wait for other virtual threads that are computing. It inherits no thread
        // locals and no class loader, because it outlives the local pod that happens to start it.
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
        return awakeNanos;
    }

    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos());
    }

    /** The length of all pauses so far. */
    public synchronized Duration slept() {
        advance();
        return Duration.ofNanos(sleptNanos);
    }

    /** Whether a pause has ended within the last ten seconds. */
    public synchronized boolean wakingUp() {
        return nanos() - wakeUpEndNanos < 0;
    }

    private synchronized void advance() {
        long monotonic = monotonicNanos.getAsLong();
        long wall = wallMillis.getAsLong();
        long elapsed = monotonic - lastMonotonic;
        long gap = Math.max(elapsed, TimeUnit.MILLISECONDS.toNanos(wall - lastWall));
        lastMonotonic = monotonic;
        lastWall = wall;
        if (elapsed <= MIN_PAUSE.toNanos()) {
            awakeNanos += elapsed;
        }
        if (gap > MIN_PAUSE.toNanos()) {
            sleptNanos += gap;
            wakeUpEndNanos = awakeNanos + WAKE_UP_PERIOD.toNanos();
        }
    }
}
