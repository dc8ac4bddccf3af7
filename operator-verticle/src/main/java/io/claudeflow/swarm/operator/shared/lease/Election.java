package io.claudeflow.swarm.operator.shared.lease;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a candidate may take the Lease. A holder counts as alive while its record keeps changing, measured by this machine's
 * clock: clocks of other machines do not matter (as in client-go's leader election).
 */
final class Election {
    private final String identity;
    private @Nullable String seen;
    private long seenAt;

    Election(String identity) {
        this.identity = identity;
    }

    enum Step {
        /** Write this candidate as the holder: the Lease is free, its own, or its holder has stopped renewing. */
        TAKE,
        /** Another candidate holds it. */
        WAIT
    }

    /**
     * Returns the next step.
     *
     * @param holder the Lease's holder; null or empty: none
     * @param record changes with every renewal, for example the resource version
     * @param duration how long a holder may go without renewal
     * @param nanoTime now
     */
    Step next(@Nullable String holder, String record, Duration duration, long nanoTime) {
        if (!record.equals(seen)) {
            seen = record;
            seenAt = nanoTime;
        }
        boolean free = holder == null || holder.isEmpty() || holder.equals(identity);
        return free || nanoTime - seenAt > duration.toNanos() ? Step.TAKE : Step.WAIT;
    }
}
