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
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(5);
    private static final Duration DEFAULT_HEARTBEAT = Duration.ofSeconds(1);
    /** The default grace period is the lease's duration divided by this number. */
    private static final int GRACE_DIVISOR = 5;

    /** Reads the lease from the environment variables, and reports invalid values to {@code settings}. The defaults are multiplied by the timeout scale. */
    public static AgentLease from(Settings settings, TimeoutScale timeoutScale) {
        var duration = settings.duration(HivemindVariables.LEASE, DEFAULT_DURATION.multipliedBy(timeoutScale.times()));
        var lease = new AgentLease(duration,
                settings.duration(HivemindVariables.HEARTBEAT, DEFAULT_HEARTBEAT.multipliedBy(timeoutScale.times())),
                settings.duration(HivemindVariables.LEASE_GRACE, duration.dividedBy(GRACE_DIVISOR)));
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
