package io.claudeflow.swarm.mesh.hivemind;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How often and when a failed step runs again.
 *
 * @param limit      the number of attempts after the first, 0 or more
 * @param backoff    the delay before the second attempt; doubles with each further one, with jitter
 * @param maxBackoff the longest delay
 * @param onLost     what happens when the agent is lost
 */
public record Retries(int limit, Duration backoff, Duration maxBackoff, OnLost onLost) {
    /** Three more attempts, after 1 s doubling to 1 min. */
    public static final Retries DEFAULT = new Retries(3, Duration.ofSeconds(1), Duration.ofMinutes(1), OnLost.RETRY);

    /** What is null has its default; the longest pause is at least the first one. */
    public static Retries of(@Nullable Integer limit, @Nullable Duration backoff, OnLost onLost) {
        var first = backoff == null ? DEFAULT.backoff : backoff;
        return new Retries(limit == null ? DEFAULT.limit : limit, first,
                first.compareTo(DEFAULT.maxBackoff) > 0 ? first : DEFAULT.maxBackoff, onLost);
    }

    public Retries {
        if (limit < 0) {
            throw new IllegalArgumentException("limit: " + limit + " is below 0");
        }
    }
}
