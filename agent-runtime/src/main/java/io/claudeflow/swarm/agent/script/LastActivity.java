package io.claudeflow.swarm.agent.script;

import io.claudeflow.swarm.kit.time.AwakeClock;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Heartbeat timeout of a script: when it last wrote a line, reported progress, took a checkpoint or submitted a task. Any thread. */
public final class LastActivity {
    private final @Nullable Duration limit;
    private final LongSupplier clock;
    private final AtomicLong last;
    private final AtomicInteger waiting = new AtomicInteger();

    LastActivity(@Nullable Duration limit, LongSupplier clock) {
        this.limit = limit;
        this.clock = clock;
        this.last = new AtomicLong(clock.getAsLong());
    }

    /**
     * Starts the timeout now.
     *
     * @param limit the longest time without activity; null: no limit
     */
    public static LastActivity of(@Nullable Duration limit) {
        return new LastActivity(limit, AwakeClock.SYSTEM::nanos);
    }

    public void beat() {
        last.set(clock.getAsLong());
    }

    /** The script waits for an answer from the agent; until {@link #answered} the timeout does not run. */
    void asked() {
        waiting.incrementAndGet();
    }

    void answered() {
        beat();
        waiting.decrementAndGet();
    }

    /** The timeout does not run until the call has ended. */
    public <T> Future<T> suspendedFor(Supplier<Future<T>> call) {
        asked();
        return Future.succeededFuture().compose(_ -> call.get()).andThen(_ -> answered());
    }

    public @Nullable Duration limit() {
        return limit;
    }

    /** Time left until the heartbeat timeout; null: no limit; zero: it has expired. */
    public @Nullable Duration left() {
        if (limit == null || waiting.get() > 0) {
            return limit;
        }
        var left = limit.minusNanos(clock.getAsLong() - last.get());
        return left.isNegative() ? Duration.ZERO : left;
    }
}
