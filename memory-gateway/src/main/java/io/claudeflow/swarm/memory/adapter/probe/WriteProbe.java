package io.claudeflow.swarm.memory.adapter.probe;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Supplier;

/** Checks whether the store accepts writes, by writing a small value every three seconds, and sooner after a failure. */
public final class WriteProbe {
    /** Each write makes all copies write to their disks. A swarm with longer timeouts scales {@link #SCALED_PERIOD_MS} instead. */
    private static final long PERIOD_MS = 3_000;
    private static final long SCALED_PERIOD_MS = 1_000;
    private static final long AGAIN_MS = 50;
    /** The pause between attempts until the first one succeeds. Quicker retries would slow down a swarm that is starting. */
    private static final long STARTING_MS = 500;
    /** An answer that comes so much later than the next one was due does not count any more. */
    private static final long LATE_MS = 2_000;

    private final Vertx vertx;
    private final Supplier<Future<Void>> write;
    private final long period;
    private long timer;
    private long pause = STARTING_MS;
    private boolean asked;
    private boolean stopped;
    private boolean hasSucceeded;
    private volatile long acknowledged;

    public WriteProbe(Vertx vertx, Supplier<Future<Void>> write, TimeoutScale timeoutScale) {
        this.vertx = vertx;
        this.write = write;
        period = Math.max(PERIOD_MS, timeoutScale.of(SCALED_PERIOD_MS));
        acknowledged = System.nanoTime() - latest();
    }

    public Future<Void> start() {
        vertx.setTimer(1, _ -> write());
        timer = AlignedTimers.every(vertx, period, this::write);
        return Future.succeededFuture();
    }

    private void write() {
        if (asked || stopped) {
            return;
        }
        asked = true;
        long now = System.nanoTime();
        write.get().onSuccess(_ -> {
            acknowledged = now;
            hasSucceeded = true;
            pause = AGAIN_MS;
            asked = false;
        }).onFailure(_ -> vertx.setTimer(pause, _ -> {
            asked = false;
            write();
        }));
    }

    public Future<Void> stop() {
        stopped = true;
        vertx.cancelTimer(timer);
        return Future.succeededFuture();
    }

    /** Whether a write of the last seconds was acknowledged. Any thread. */
    public boolean succeeds() {
        return System.nanoTime() - acknowledged < latest();
    }

    /**
     * Whether writes no longer succeed. Fails with Unavailable before the first success, because a gateway that is starting cannot tell an outage
     * from its own delay. Call on the context of {@link #start}.
     */
    public Future<Boolean> lost() {
        return hasSucceeded
                ? Future.succeededFuture(!succeeds())
                : Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "this gateway has not written yet"));
    }

    private long latest() {
        return Duration.ofMillis(period + LATE_MS).toNanos();
    }
}
