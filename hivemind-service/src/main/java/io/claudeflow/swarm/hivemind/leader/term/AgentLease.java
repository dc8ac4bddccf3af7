package io.claudeflow.swarm.hivemind.leader.term;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.mesh.hivemind.HivemindVariables;
import java.time.Duration;

/**
 * The lease that each agent renews with its heartbeats. An agent that gets no answer stops its steps one grace period before the lease ends; the
 * leader gives them to others one grace period after it, so that a step never runs twice because of a slow clock.
 *
 * @param duration  how long an agent may be silent
 * @param heartbeat interval of heartbeats
 */
public record AgentLease(Duration duration, Duration heartbeat, Duration grace) {
    private static final Duration DURATION = Duration.ofSeconds(5);
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);
    /** Part of the duration that the grace period is, unless it is set. */
    private static final int GRACE = 5;

    /** With the default grace period. */
    public AgentLease(Duration duration, Duration heartbeat) {
        this(duration, heartbeat, duration.dividedBy(GRACE));
    }

    /** Reads the variables, and reports what is wrong with them as a problem of the settings. The defaults are scaled. */
    public static AgentLease from(Settings settings, TimeoutScale timeoutScale) {
        var duration = settings.duration(HivemindVariables.LEASE, DURATION.multipliedBy(timeoutScale.times()));
        var lease = new AgentLease(duration,
                settings.duration(HivemindVariables.HEARTBEAT, HEARTBEAT.multipliedBy(timeoutScale.times())),
                settings.duration(HivemindVariables.LEASE_GRACE, duration.dividedBy(GRACE)));
        if (lease.heartbeat.multipliedBy(2).compareTo(duration) > 0) {
            settings.problem(HivemindVariables.HEARTBEAT + ": " + Durations.format(lease.heartbeat)
                    + " is more than half of " + HivemindVariables.LEASE + " " + Durations.format(duration));
        }
        if (lease.grace.compareTo(duration) >= 0) {
            settings.problem(HivemindVariables.LEASE_GRACE + ": " + Durations.format(lease.grace) + " is not below "
                    + HivemindVariables.LEASE + " " + Durations.format(duration));
        }
        return lease;
    }

    /** Milliseconds without an answer after which an agent stops its steps. */
    public long fenceMillis() {
        return duration.minus(grace).toMillis();
    }

    /** Milliseconds without a heartbeat after which the leader reassigns an agent's steps. */
    public long lostMillis() {
        return duration.plus(grace).toMillis();
    }
}
