package io.claudeflow.swarm.memory.entry;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the shared memory, independent of the backend.
 *
 * @param owner   the account that created it, see {@link io.claudeflow.swarm.mesh.token.Caller#account}
 * @param created the time of the first write, in whole milliseconds, as all times here
 * @param updated the time of the last write
 * @param expires from this time on the entry does not exist any more; null: it does not expire
 */
public record Entry(Value value, Labels labels, String owner, Instant created, Instant updated,
        @Nullable Instant expires) {
    /** A new entry. */
    public static Entry first(Value value, Labels labels, String owner, Instant now, @Nullable Instant expires) {
        var time = now.truncatedTo(ChronoUnit.MILLIS);
        return new Entry(value, labels, owner, time, time, expires);
    }

    /** This entry as an update of an existing one, whose time of creation it keeps. */
    public Entry over(Entry before) {
        return new Entry(value, labels, owner, before.created, updated, expires);
    }

    /** Whether both entries are equal except for the times of their writes. */
    public boolean says(Entry other) {
        return value.equals(other.value) && labels.equals(other.labels) && owner.equals(other.owner)
                && Objects.equals(expires, other.expires);
    }

    /** Whether the entry has expired. The backend may still store it. */
    public boolean expired(Instant now) {
        return expires != null && !now.isBefore(expires);
    }
}
