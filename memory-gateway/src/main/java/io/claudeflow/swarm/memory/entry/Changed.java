package io.claudeflow.swarm.memory.entry;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A change of an entry, as reported to readers.
 *
 * @param version  the entry's present version, or the last one before it was deleted
 * @param entry    the entry in that version, without its value; decoded only when it is needed
 * @param position identifies this change among all changes, without blanks; null: the next change has the same position
 */
public record Changed(Kind kind, EntryId id, long version, Supplier<Stored> entry,
        @Nullable String position) {
    public enum Kind {
        WRITTEN,
        DELETED,
        EXPIRED
    }

    /** A change whose entry is already decoded. */
    public static Changed of(Kind kind, Listed entry, @Nullable String position) {
        return new Changed(kind, entry.id(), entry.stored().version(), entry::stored, position);
    }
}
