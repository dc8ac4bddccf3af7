package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.mesh.agent.v1.Pause;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a step ended.
 *
 * @param exitCode  of the main process, 128 + n when signal n ended it; -1 when there was none
 * @param value     the result, at most 1 MiB of UTF-8
 * @param truncated only head and tail of the result are in {@code value}
 * @param message   a sentence for a person; empty after success
 * @param pause what it waits for; null unless it has paused
 * @param flaw how the value differs from what the step has produced; empty: it does not
 */
public record StepOutcome(End end, int exitCode, String value, boolean truncated, Duration duration, String message,
        @Nullable Pause pause, String flaw) {
    /** For a step that has not paused. */
    public StepOutcome(End end, int exitCode, String value, boolean truncated, Duration duration, String message) {
        this(end, exitCode, value, truncated, duration, message, null, "");
    }

    public enum End {
        SUCCEEDED,
        FAILED,
        TIMED_OUT,
        CANCELLED,
        /** The script was never started. */
        NOT_STARTED,
        /** It failed because a budget of tokens or turns is spent. */
        BUDGET_SPENT,
        /** The conversation cannot lead to an answer. */
        NO_ANSWER,
        /** It waits for a person or for other tasks, without its agent. */
        PAUSED
    }

    public static StepOutcome notStarted(String message) {
        return new StepOutcome(End.NOT_STARTED, -1, "", false, Duration.ZERO, message);
    }

    /** A copy with another result. It keeps its first flaw. */
    public StepOutcome with(InlineResult result) {
        return new StepOutcome(end, exitCode, result.value(), truncated || result.truncated(), duration, message, pause,
                flaw.isEmpty() ? result.flaw() : flaw);
    }

    /** A copy that has ended in another way. */
    public StepOutcome as(End other, String reason) {
        return new StepOutcome(other, exitCode, value, truncated, duration, reason, pause, flaw);
    }
}
