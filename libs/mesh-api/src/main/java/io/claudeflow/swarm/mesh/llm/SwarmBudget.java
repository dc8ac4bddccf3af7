package io.claudeflow.swarm.mesh.llm;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a whole swarm. Null means no limit.
 *
 * @param every the length of the period that {@code tokens} applies to; periods are counted from 1970 in UTC
 */
public record SwarmBudget(@Nullable Long tokens, @Nullable Duration every, @Nullable Integer requestsPerMinute) {
    public static final SwarmBudget NONE = new SwarmBudget(null, null, null);
    /** The start of the period with that time, in milliseconds since 1970. */
    public long period(Instant now) {
        return every == null || every.toMillis() == 0 ? 0 : now.toEpochMilli() / every.toMillis() * every.toMillis();
    }
}
