package io.claudeflow.swarm.operator.shared.lease;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.time.LeaseClock;
import java.time.Duration;

/**
 * The time limits of a leader election. They all follow from the Lease's duration, in the proportions of Kubernetes' own controllers.
 *
 * @param duration how long the Lease lasts without a renewal
 * @param clock measures these times
 */
public record LeaseTimes(Duration duration, LeaseClock clock) {
    /** For an operator with a standby, which takes over when the holder is slow or lost. Kubernetes' own controllers use these times. */
    public static final LeaseTimes WITH_STANDBY = new LeaseTimes(Duration.ofSeconds(15));
    /**
     * For an operator with one replica. Nobody could take over from it, so losing the Lease on a busy node would only add a restart to the
     * node's work. A restarted container has the same identity, and does not wait for the Lease to expire.
     */
    public static final LeaseTimes ALONE = new LeaseTimes(Duration.ofSeconds(60));

    public LeaseTimes {
        if (duration.toSeconds() < 5 || duration.toHours() > 0 || duration.getNano() != 0) {
            throw new IllegalArgumentException("whole seconds from 5s to 59m are wanted, for example 15s");
        }
    }

    public LeaseTimes(Duration duration) {
        this(duration, LeaseClock.OWN_PROCESS);
    }

    /** The same times on another clock. */
    public LeaseTimes on(LeaseClock other) {
        return new LeaseTimes(duration, other);
    }

    /** Reads a duration such as {@code 15s}. */
    public static LeaseTimes parse(String text) {
        return new LeaseTimes(Durations.parse(text));
    }

    /** A holder that could not renew the Lease for this long has lost it. */
    Duration renewWithin() {
        return fifteenths(10);
    }

    /** The interval between renewals. */
    Duration renewal() {
        return fifteenths(2);
    }

    /** The time limit of a request, which is short enough for further attempts before the Lease is lost. */
    public Duration request() {
        return fifteenths(4);
    }

    private Duration fifteenths(int count) {
        return duration.multipliedBy(count).dividedBy(15);
    }
}
