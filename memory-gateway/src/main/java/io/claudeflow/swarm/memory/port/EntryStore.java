package io.claudeflow.swarm.memory.port;

import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Port: a backend that stores entries. It makes no decisions; access rights, conditions and expiry rely on {@link #change} being
 * compare-and-set.
 *
 * <p>An entry's value and metadata change atomically. Reads and lists see every write that was acknowledged before they began.
 * Futures complete on the caller's context, within a deadline. Failures: Unavailable
 * (nothing was done), Indeterminate (a write may or may not have been done), MemoryFull.
 */
public interface EntryStore {
    /** The version of an entry that does not exist. */
    long NONE = 0;

    /**
     * A write or deletion of one entry.
     *
     * @param entry    null: delete the entry
     * @param expected the version that the entry must have; {@link #NONE}: it must not exist
     */
    record Step(EntryId id, @Nullable Entry entry, long expected) {}

    /** Starts to connect; {@link #connected} tells when the connection is open. */
    Future<Void> start();

    Future<Void> stop();

    /** Whether the backend can be reached. Any thread. */
    boolean connected();

    /** Writes a small probe value; completes when a majority of the copies has it. Fails in the same ways as any other write. */
    Future<Void> probe();

    /** How full the backend is, including its own overhead. The figure may miss the latest writes, and may count room that was just freed. */
    Future<MemoryReply.Usage> usage();

    /** Like {@link #usage}, but without these errors. It may cost a write to disk, and may wait for the backend's maintenance. */
    default Future<MemoryReply.Usage> exactUsage() {
        return usage();
    }

    /** Frees the room of deleted and overwritten entries, if the backend does not do so at once. */
    default Future<Void> compact() {
        return Future.succeededFuture();
    }

    /** Starts to shrink the backend's files if they are much larger than its entries, and if it does not do so by itself. */
    default Future<Void> shrinkFiles() {
        return Future.succeededFuture();
    }

    /** The entry under a key; it may have expired and not been deleted yet. */
    Future<Optional<Stored>> read(EntryId id);

    /**
     * Applies all steps atomically; empty when none was applied because an entry is not in the expected version. Deletions work even when
     * the memory is full. A store without transactions fails with NotSupported when there is more than one step.
     *
     * @param steps each for a different entry
     * @return the written entries, in the order of the steps
     */
    Future<Optional<List<Stored>>> change(List<Step> steps);

    /** Writes an entry if it is in the expected version; empty when it is not. */
    default Future<Optional<Stored>> write(EntryId id, Entry entry, long expected) {
        return change(List.of(new Step(id, entry, expected))).map(written -> written.map(List::getFirst));
    }

    /** Deletes an entry if it is in the expected version; false when it is not. */
    default Future<Boolean> delete(EntryId id, long expected) {
        return change(List.of(new Step(id, null, expected))).map(Optional::isPresent);
    }

    /**
     * Lists entries of a namespace, ordered by the UTF-8 bytes of their keys. Expired entries may be included.
     *
     * @param prefix list only keys that start with this text
     * @param after  list only keys after this one, which has the prefix too; empty: all
     * @param most   the maximum number; a shorter list does not mean that there are no more entries, but an empty one does
     */
    Future<List<Listed>> list(String namespace, String prefix, String after, int most);

    /**
     * The next namespace that has entries, in an order defined by the store; empty when there is none.
     *
     * @param namespace empty: returns the first one
     */
    Future<String> namespaceAfter(String namespace);

    /** Reports every change from now on, after those that the server still remembers. Called once, before {@link #start}. */
    void follow(Changes changes);

    /** Whether {@link #unreported} can rule out any entry. If not, a cache cannot answer reads. Any thread. */
    default boolean tracksUnreported() {
        return false;
    }

    /**
     * Returns a predicate that matches at least every entry with an unreported change: one that any gateway acknowledged before this call, and that
     * has not yet been reported to the listener of {@link #follow}. The predicate may be used on any thread.
     */
    default Future<Predicate<EntryId>> unreported() {
        return Future.succeededFuture(_ -> true);
    }
}
