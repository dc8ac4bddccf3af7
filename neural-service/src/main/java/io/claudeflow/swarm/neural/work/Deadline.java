package io.claudeflow.swarm.neural.work;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;

/** The time until which the caller waits for an answer. */
public final class Deadline {
    public static final ErrorCode EXCEEDED = new ErrorCode("DeadlineExceeded", Blame.RESOURCE);
    public static final Duration USUAL = Duration.ofSeconds(30);
    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(5);

    private final Duration length;
    private final long end;
    private volatile boolean cancelled;

    public Deadline(Duration length) {
        this.length = length;
        end = System.nanoTime() + length.toNanos();
    }

    /** The caller has gone. */
    public void cancel() {
        cancelled = true;
    }

    public boolean over() {
        return cancelled || System.nanoTime() - end >= 0;
    }

    /** Throws DeadlineExceeded if it is over. */
    public void check() {
        if (over()) {
            throw exceeded();
        }
    }

    public long millis() {
        return Math.max(1, length.toMillis());
    }

    public SwarmException exceeded() {
        return new SwarmException(EXCEEDED, "no result within " + Durations.format(length)
                + "; 'swarm model list' shows whether the model is still loading");
    }
}
