package io.claudeflow.swarm.memory.taskdata;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads and writes the entries that hold tasks' data. They bypass the cache and the agents' quotas. */
public final class TaskEntries {
    /** The owner of these entries. No ServiceAccount can have this name. */
    static final String ACCOUNT = "swarm/tasks";
    /** No agent has this name, so none can read, list or watch an entry that is shared with it. */
    static final List<String> NO_AGENT = List.of("-");

    private static final int PAGE_SIZE = 1_000;
    private static final int MAX_ATTEMPTS = 16;
    /** The most entries that one scan selects for eviction, which limits its heap. */
    private static final int MAX_EVICTIONS = 10_000;
    private static final Comparator<Listed> OLDEST_FIRST = Comparator.comparing(one -> one.stored().entry().updated());

    private final EntryStore store;
    private final InstantSource clock;

    public TaskEntries(EntryStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Identifies a writer in a tag, for which its name may be too long. */
    static String writerTag(Caller caller) {
        return "writer:" + Sha256.hex(caller.account()).substring(0, 32);
    }

    Instant now() {
        return clock.instant();
    }

    Future<Optional<Entry>> read(EntryId id) {
        return store.read(id).map(this::live);
    }

    private Optional<Entry> live(Optional<Stored> found) {
        return found.map(Stored::entry).filter(entry -> !entry.expired(now()));
    }

    /** Writes by compare-and-set. A new entry takes one call of the store. The edit gets null if there is no entry. */
    Future<Memory.Written> update(EntryId id, Function<@Nullable Entry, Entry> edit) {
        return update(id, edit, Optional.empty(), 1);
    }

    private Future<Memory.Written> update(EntryId id, Function<@Nullable Entry, Entry> edit, Optional<Stored> found,
            int attempt) {
        var before = live(found).orElse(null);
        return store.write(id, edit.apply(before), found.map(Stored::version).orElse(EntryStore.NONE))
                .compose(written -> {
                    if (written.isPresent()) {
                        return Future.succeededFuture(new Memory.Written(written.get(), before == null));
                    }
                    if (attempt == MAX_ATTEMPTS) {
                        throw new SwarmException(ErrorCode.UNAVAILABLE,
                                id + " is written by too many at once: ask again");
                    }
                    return store.read(id).compose(current -> update(id, edit, current, attempt + 1));
                });
    }

    /** Gives an entry another expiry, unless it has changed since it was listed. Completes with whether it has done so. */
    Future<Boolean> expire(EntryId id, long version, @Nullable Instant expires) {
        return store.read(id)
                .compose(found -> live(found)
                        .map(entry -> store
                                .write(id, new Entry(entry.value(), entry.labels(), entry.owner(), entry.created(),
                                        entry.updated(), expires), version)
                                .map(Optional::isPresent))
                        .orElseGet(() -> Future.succeededFuture(false)));
    }

    /** The entry without its value. */
    Future<Optional<Listed>> head(EntryId id) {
        return store.list(id.namespace(), id.key(), "", 1)
                .map(found -> found.stream().filter(listed -> listed.id().equals(id)).findFirst());
    }

    /** Processes a page of entries, and completes with whether the next one is wanted. */
    interface Visitor {
        Future<Boolean> visit(List<Listed> page);
    }

    /** The entries of a namespace that have a prefix and an owner. */
    public record Range(String namespace, String prefix, String account) {}

    /** Visits the entries after a key. Completes with the key after which to continue, which is empty at the end. */
    Future<String> scan(Range range, String after, Visitor visitor) {
        Promise<String> done = Promise.promise();
        scan(range, after, visitor, done);
        return done.future();
    }

    /** Uses one promise, because a chain of thousands of futures would complete recursively. */
    private void scan(Range range, String after, Visitor visitor, Promise<String> done) {
        store.list(range.namespace(), range.prefix(), after, PAGE_SIZE).compose(page -> {
            var last = page.isEmpty() ? "" : page.getLast().id().key();
            var own = page.stream().filter(listed -> listed.stored().entry().owner().equals(range.account())).toList();
            return (own.isEmpty() ? Future.succeededFuture(!page.isEmpty()) : visitor.visit(own)).onSuccess(more -> {
                if (more) {
                    scan(range, last, visitor, done);
                } else {
                    done.complete(last);
                }
            });
        }).onFailure(done::fail);
    }

    /** Deletes those of the entries that have not changed since they were listed. Completes with their bytes. */
    Future<Long> delete(List<Listed> entries) {
        return freeEach(entries, listed -> store.delete(listed.id(), listed.stored().version())
                .map(deleted -> deleted ? listed.stored().size() : 0L));
    }

    /** Deletes the oldest entries until so many bytes are freed, or none is left. Completes with the freed bytes. */
    Future<Long> deleteOldest(Range range, Predicate<Listed> expendable, long bytes) {
        var oldest = new PriorityQueue<>(OLDEST_FIRST.reversed());
        return scan(range, "", page -> {
            page.stream().filter(expendable).forEach(oldest::add);
            while (oldest.size() > MAX_EVICTIONS) {
                oldest.remove();
            }
            return Future.succeededFuture(true);
        }).compose(_ -> {
            var sorted = oldest.stream().sorted(OLDEST_FIRST).toList();
            int count = 0;
            for (long selected = 0; selected < bytes && count < sorted.size(); count++) {
                selected += sorted.get(count).stored().size();
            }
            boolean more = count == MAX_EVICTIONS;
            return delete(sorted.subList(0, count))
                    .compose(freed -> more
                            ? deleteOldest(range, expendable, bytes - freed).map(rest -> freed + rest)
                            : Future.succeededFuture(freed));
        });
    }

    /** Runs a deletion for each item, a few at a time, and adds up the bytes that they have freed. */
    public static <T> Future<Long> freeEach(List<T> items, Function<T, Future<Long>> deletion) {
        return Batches.run(items, deletion).map(freed -> freed.stream().reduce(0L, Long::sum));
    }

}
