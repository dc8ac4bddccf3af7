package io.claudeflow.swarm.memory.entry;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A write. Fields that are null keep the entry's present setting, so that an entry cannot become shared with all agents because a client
 * has omitted a field.
 *
 * @param value computes the new value from the present one (null: there is none); may be called more than once
 * @param ttl   the time until the entry expires, from now on; zero: it does not expire
 */
public record Change(Edit value, @Nullable String type, @Nullable Duration ttl, @Nullable List<String> tags,
        @Nullable List<String> sharedWith, @Nullable Integer priority, @Nullable Boolean compression,
        @Nullable Boolean encryption) {
    /** Computes an entry's new value. */
    @FunctionalInterface
    public interface Edit {
        /** Throws Invalid when the present value does not allow this change. */
        Value on(@Nullable Value before);
    }

    /**
     * The entry after this write. Throws Invalid, and ValueUnreadable when the present entry may have been tampered with.
     *
     * @param before the present entry; null: there is none, or it has expired
     * @param writer becomes the owner of a new entry
     */
    public Entry on(@Nullable Entry before, String writer, Instant now) {
        if (before != null) {
            before.value().requireReadable();
        }
        var time = now.truncatedTo(ChronoUnit.MILLIS);
        var after = value.on(before == null ? null : before.value());
        var had = before == null ? new Entry(after, Labels.NONE, writer, time, time, null) : before;
        var labels = new Labels(Objects.requireNonNullElse(type, had.labels().type()),
                Objects.requireNonNullElse(tags, had.labels().tags()),
                Objects.requireNonNullElse(sharedWith, had.labels().sharedWith()),
                Objects.requireNonNullElse(priority, had.labels().priority()),
                compression == null ? had.labels().compression() : compression,
                Objects.requireNonNullElse(encryption, had.labels().encryption()));
        // Unchanged labels are shared, so that the garbage collector has less to copy for a cached entry.
        return new Entry(after, labels.equals(had.labels()) ? had.labels() : labels, had.owner(), had.created(), time,
                ttl == null ? had.expires() : end(ttl, now));
    }

    private static @Nullable Instant end(Duration ttl, Instant now) {
        return ttl.isZero() ? null : now.plus(ttl).truncatedTo(ChronoUnit.MILLIS);
    }
}
