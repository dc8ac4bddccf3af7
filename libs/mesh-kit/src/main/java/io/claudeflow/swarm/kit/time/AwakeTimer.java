package io.claudeflow.swarm.kit.time;

import io.vertx.core.Vertx;
import java.time.Duration;

/** A timeout that counts the time of an {@link AwakeClock}. Used on one Vert.x context. */
public final class AwakeTimer {
    private final Vertx vertx;
    private final AwakeClock clock;
    private final long dueMillis;
    private final Runnable action;
    private long timer;

    AwakeTimer(Vertx vertx, AwakeClock clock, Duration delay, Runnable action) {
        this.vertx = vertx;
        this.clock = clock;
        this.action = action;
        dueMillis = clock.millis() + delay.toMillis();
        schedule();
    }

    /** Runs the action once, when this process has been awake for that long. */
    public static AwakeTimer start(Vertx vertx, Duration delay, Runnable action) {
        return new AwakeTimer(vertx, AwakeClock.SYSTEM, delay, action);
    }

    public void cancel() {
        vertx.cancelTimer(timer);
    }

    private void schedule() {
        timer = vertx.setTimer(Math.max(1, dueMillis - clock.millis()), _ -> {
            if (clock.millis() < dueMillis) {
                schedule();
            } else {
                action.run();
            }
        });
    }
}
