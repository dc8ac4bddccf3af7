package io.claudeflow.swarm.mesh.hivemind;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Timeouts of a task, in the ledger's logged time, which does not advance while there is no leader.
 *
 * @param run       of one attempt; null: no limit
 * @param queue     for waiting for an agent; null: no limit
 * @param start     from assignment to the agent's acceptance
 * @param heartbeat an attempt is stopped after so long without output, progress or checkpoint; null: no limit
 * @param deadline  from submission to the end, including all attempts and waiting times; null: no limit
 * @param grace     between SIGTERM and SIGKILL
 */
public record Timeouts(@Nullable Duration run, @Nullable Duration queue, Duration start, @Nullable Duration heartbeat,
        @Nullable Duration deadline, Duration grace) {
    /** No limits, except 60 s for the start; grace period 30 s. */
    public static final Timeouts DEFAULT = new Timeouts(null, null, Duration.ofSeconds(60), null, null,
            Duration.ofSeconds(30));
    /** The pod of a Job has to be scheduled, and its image pulled. */
    private static final Duration JOB_START = Duration.ofMinutes(10);

    /** The timeouts of a submitted task. Without a start timeout it gets the default of its place. */
    public static Timeouts of(@Nullable Duration run, @Nullable Duration queue, @Nullable Duration start,
            @Nullable Duration heartbeat, @Nullable Duration deadline, StepPlace place) {
        var defaultStart = place.job() ? JOB_START : DEFAULT.start;
        return new Timeouts(run, queue, start == null ? defaultStart : start, heartbeat, deadline, DEFAULT.grace);
    }
}
