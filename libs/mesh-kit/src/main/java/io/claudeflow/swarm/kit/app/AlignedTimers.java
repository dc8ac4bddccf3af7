package io.claudeflow.swarm.kit.app;

import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/** Periodic timers that fire at the same moments if they have the same period, so that an idle process wakes up once for all of them. */
public final class AlignedTimers {
    private AlignedTimers() {}

    /** Like {@link Vertx#setPeriodic}, but the first call may come earlier. */
    public static long every(Vertx vertx, long millis, Runnable action) {
        return vertx.setPeriodic(next(millis), millis, _ -> action.run());
    }

    /** Milliseconds until the next common moment of that period. */
    public static long next(long period) {
        return period - Math.floorMod(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), period);
    }
}
