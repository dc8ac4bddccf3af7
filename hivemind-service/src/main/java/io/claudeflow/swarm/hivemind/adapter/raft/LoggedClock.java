package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.kit.time.AwakeClock;
import java.util.function.LongSupplier;

/**
 * Logged time on the leader: the last entry's, plus what has passed since on the monotonic clock. Wall time is written too, for people. The
 * very first leader starts with the wall clock, so that logged times look like real ones.
 */
final class LoggedClock {
    private final LongSupplier nanos;
    private final LongSupplier wallMillis;
    private long base;
    private long since;

    /** It stands still while the machine sleeps, and so do the deadlines of tasks and votes. */
    LoggedClock() {
        this(AwakeClock.SYSTEM::nanos, System::currentTimeMillis);
    }

    LoggedClock(LongSupplier nanos, LongSupplier wallMillis) {
        this.nanos = nanos;
        this.wallMillis = wallMillis;
        base = wallMillis.getAsLong();
        since = nanos.getAsLong();
    }

    /** Continues from the logged milliseconds of the last entry; 0: there was none. */
    void lead(long lastLogged) {
        base = lastLogged == 0 ? wallMillis.getAsLong() : lastLogged;
        since = nanos.getAsLong();
    }

    long now() {
        return base + (nanos.getAsLong() - since) / 1_000_000;
    }

    long wallMillis() {
        return wallMillis.getAsLong();
    }
}
