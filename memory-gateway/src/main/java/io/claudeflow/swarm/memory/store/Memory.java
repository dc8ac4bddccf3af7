package io.claudeflow.swarm.memory.store;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.access.AccessRules;
import io.claudeflow.swarm.memory.access.Quotas;
import io.claudeflow.swarm.memory.cache.NearCache;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.EntryStore.Step;
import io.claudeflow.swarm.memory.port.ReadAudit;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The shared memory, with the same semantics for all backends: access rights, conditions and expiry are decided here. Writes are
 * compare-and-set on the version that the decision is based on. An entry that a caller may not read is reported as missing. Used on one
 * Vert.x context.
 */
public final class Memory {
    /** How often a write is tried while other gateways change the entry first; writes within this gateway are serialised. */
    private static final int TRIES = 16;
    /** The page size for listing the store. */
    private static final int AT_ONCE = 100;
    /** The number of entries that are examined for one page, however few of them match. */
    private static final int LOOKED_AT = 2_000;

    private static final int NAMESPACES = 100;

    private final NearCache store;
    private final Quotas quotas;
    private final ReadAudit audit;
    private final InstantSource clock;
    private final KeyLocks turns;
    /** The number of reads per declared entry since the last {@link #takeReads}. */
    private final Map<EntryId, Long> reads;
    private final StoreCalls calls;

    /** @param quotas is updated with every write */
    public Memory(NearCache store, Quotas quotas, ReadAudit audit, InstantSource clock) {
        this(store, quotas, audit, clock, new KeyLocks(), new ConcurrentHashMap<>(), StoreCalls.UNHEARD);
    }

    private Memory(NearCache store, Quotas quotas, ReadAudit audit, InstantSource clock, KeyLocks turns,
            Map<EntryId, Long> reads, StoreCalls calls) {
        this.store = store;
        this.quotas = quotas;
        this.audit = audit;
        this.clock = clock;
        this.turns = turns;
        this.reads = reads;
        this.calls = calls;
    }

    /** The same memory for one request, with an observer of its store calls. */
    public Memory heardBy(StoreCalls calls) {
        return new Memory(store, quotas, audit, clock, turns, reads, calls);
    }

    /**
     * A requested write or deletion.
     *
     * @param change null: delete the entry
     */
    public record Operation(EntryId id, @Nullable Change change, Condition condition) {}

    /** An entry that was written, and whether it is new. */
    public record Written(Stored stored, boolean created) {}

    /**
     * A page of a namespace's entries.
     *
     * @param next the key after which the next page begins; null: this is the last page
     */
    public record Page(List<Listed> entries, @Nullable String next) {}

    /**
     * The entry under that key. Fails with NotFound when there is none that the caller may read, with ValueUnreadable, or with
     * PreconditionFailed when it is not in a requested version.
     */
    public Future<Stored> read(Caller caller, EntryId id, Condition condition) {
        return read(caller, id, condition, store.read(id));
    }

    /** See {@link NearCache#has}. Any thread. */
    public boolean isCached(EntryId id) {
        return store.has(id);
    }

    /** See {@link EntryStore#unreported}. */
    public Future<Predicate<EntryId>> unreported() {
        return store.unreported();
    }

    /** Like {@link #read}, for an entry that the cache is known not to have. */
    public Future<Stored> readUncached(Caller caller, EntryId id, Condition condition) {
        return read(caller, id, condition, store.fetch(id));
    }

    /** The completed result of {@link #read}, or null, as from {@link NearCache#cached}. Any thread. */
    public @Nullable Future<Stored> readCached(Caller caller, EntryId id, Condition condition,
            Predicate<EntryId> unreported) {
        var cached = store.cached(id, unreported);
        return cached == null ? null : read(caller, id, condition, cached);
    }

    private Future<Stored> read(Caller caller, EntryId id, Condition condition, Future<Optional<Stored>> reading) {
        return find(caller, id, reading).map(found -> {
            var stored = found.orElseThrow(() -> notFound(id));
            if (!condition.matches(stored.version())) {
                throw changed(id, stored);
            }
            stored.entry().value().requireReadable();
            return stored;
        });
    }

    /** The entry under that key; empty when there is none that the caller may read. */
    public Future<Optional<Stored>> find(Caller caller, EntryId id) {
        return find(caller, id, store.read(id));
    }

    private Future<Optional<Stored>> find(Caller caller, EntryId id, Future<Optional<Stored>> reading) {
        return calls.wait("read", reading)
                .map(found -> present(found).filter(stored -> mayRead(caller, id, stored.entry())));
    }

    private boolean mayRead(Caller caller, EntryId id, Entry entry) {
        boolean allowed = AccessRules.mayRead(caller, entry);
        audit(caller, id, entry, allowed);
        if (allowed && DeclaredEntries.has(entry)) {
            reads.merge(id, 1L, Long::sum);
        }
        return allowed;
    }

    /** The number of reads of a declared entry since the last call. */
    public long takeReads(EntryId id) {
        return Objects.requireNonNullElse(reads.remove(id), 0L);
    }

    private void audit(Caller caller, EntryId id, Entry entry, boolean allowed) {
        if (entry.labels().encryption()) {
            audit.read(caller, id, allowed);
        }
    }

    /** The value after a write whose caller did not know all of it. Returning it counts as a read. */
    public Value result(Caller caller, EntryId id, Written written) {
        var entry = written.stored().entry();
        audit(caller, id, entry, true);
        return entry.value();
    }

    /** Writes an entry. Fails with NotShared, ManagedByResource, PreconditionFailed, MemoryFull or Indeterminate. */
    public Future<Written> write(Caller caller, EntryId id, Change change, Condition condition) {
        return one(caller, new Operation(id, change, condition)).map(List::getFirst);
    }

    /** Deletes an entry. Fails with NotFound, NotShared, ManagedByResource, PreconditionFailed or Indeterminate. */
    public Future<Void> delete(Caller caller, EntryId id, Condition condition) {
        return one(caller, new Operation(id, null, condition)).mapEmpty();
    }

    private Future<List<Written>> one(Caller caller, Operation operation) {
        return turns.take(operation.id(), () -> change(caller, List.of(operation)));
    }

    /**
     * Applies all changes atomically, or none. Fails as {@link #write} and {@link #delete} do, and with NotSupported when the backend has
     * no transactions.
     *
     * @param operations each for a different entry
     * @return the written entries, in the order of the wishes
     */
    public Future<List<Written>> change(Caller caller, List<Operation> operations) {
        return change(caller, operations, TRIES);
    }

    private Future<List<Written>> change(Caller caller, List<Operation> operations, int tries) {
        // The first attempt uses cached entries. That is safe, because a write fails when the version has changed, and a request is
        // rejected only after a fresh read.
        boolean first = tries == TRIES;
        return before(operations, first).compose(found -> {
            var steps = new ArrayList<Step>(operations.size());
            try {
                for (int at = 0; at < operations.size(); at++) {
                    steps.add(step(caller, operations.get(at), found.get(at)));
                    reserve(steps.getLast(), found.get(at), 1);
                }
            } catch (SwarmException e) {
                release(steps, found);
                return first ? change(caller, operations, tries - 1) : Future.failedFuture(e);
            }
            return calls.wait("write", store.change(steps))
                    .onComplete(_ -> release(steps, found))
                    .compose(written -> written.isPresent()
                            ? Future.succeededFuture(written(steps, found, written.get()))
                            : again(caller, operations, tries - 1));
        });
    }

    private Future<List<Optional<Stored>>> before(List<Operation> operations, boolean cached) {
        var found = new ArrayList<Future<Optional<Stored>>>(operations.size());
        for (var operation : operations) {
            found.add(calls.wait("read", cached ? store.recall(operation.id()) : store.reread(operation.id())));
        }
        return found.size() == 1 ? found.getFirst().map(List::of) : Future.all(found).map(all -> all.list());
    }

    private Step step(Caller caller, Operation operation, Optional<Stored> found) {
        var before = present(found).orElse(null);
        allow(caller, operation.id(), before, operation.condition());
        long version = found.map(Stored::version).orElse(EntryStore.NONE);
        var change = operation.change();
        if (change != null) {
            var entry = change.on(before == null ? null : before.entry(), caller.account(), clock.instant());
            quotas.require(caller, entry.owner(), growth(entry, found));
            return new Step(operation.id(), entry, version);
        }
        if (before == null) {
            throw notFound(operation.id());
        }
        return new Step(operation.id(), null, version);
    }

    private List<Written> written(List<Step> steps, List<Optional<Stored>> found, List<Stored> stored) {
        var written = new ArrayList<Written>(stored.size());
        for (int at = 0; at < steps.size(); at++) {
            found.get(at).ifPresent(before -> quotas.changed(before.entry().owner(), -before.size()));
            if (steps.get(at).entry() != null) {
                var its = stored.get(written.size());
                quotas.changed(its.entry().owner(), its.size());
                written.add(new Written(its, present(found.get(at)).isEmpty()));
            }
        }
        return written;
    }

    /** The additional size of a value compared to the previous one, both uncompressed. */
    private static long growth(Entry entry, Optional<Stored> found) {
        return entry.value().size() - found.map(before -> (long) before.entry().value().size()).orElse(0L);
    }

    /** Counts a write before it completes, so that concurrent writes cannot exceed a quota together. */
    private void reserve(Step step, Optional<Stored> found, int sign) {
        if (step.entry() != null) {
            quotas.reserve(step.entry().owner(), sign * Math.max(0, growth(step.entry(), found)));
        }
    }

    private void release(List<Step> steps, List<Optional<Stored>> found) {
        for (int at = 0; at < steps.size(); at++) {
            reserve(steps.get(at), found.get(at), -1);
        }
    }

    private Future<List<Written>> again(Caller caller, List<Operation> operations, int tries) {
        return tries > 0
                ? change(caller, operations, tries)
                : Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                        operations.getFirst().id() + " is written by too many at once: ask again"));
    }

    /**
     * The entries of a namespace that the caller may read, by key, page by page. A page may be short or empty although another one follows.
     *
     * @param after the key after which the page begins; empty: the first page
     * @param most  the maximum number of entries on the page
     */
    public Future<Page> list(Caller caller, String namespace, Filter filter, String after, int most) {
        return list(caller, namespace, filter, after, most, new ArrayList<>(), 0);
    }

    private Future<Page> list(Caller caller, String namespace, Filter filter, String after, int most,
            List<Listed> wanted, int before) {
        return calls.wait("list", store.list(namespace, filter.prefix(), after, AT_ONCE)).compose(found -> {
            for (var listed : found) {
                if (isListed(caller, filter, listed)) {
                    wanted.add(listed);
                }
                if (wanted.size() == most) {
                    return Future.succeededFuture(new Page(wanted, listed.id().key()));
                }
            }
            if (found.isEmpty()) {
                return Future.succeededFuture(new Page(wanted, null));
            }
            var last = found.getLast().id().key();
            int looked = before + found.size();
            return looked >= LOOKED_AT
                    ? Future.succeededFuture(new Page(wanted, last))
                    : list(caller, namespace, filter, last, most, wanted, looked);
        });
    }

    /** The names of up to {@value #NAMESPACES} namespaces after that one, in their order. It fails for an agent, which may not know of all entries. */
    public Future<List<String>> namespaces(Caller caller, String after) {
        if (caller instanceof Caller.Agent) {
            return Future.failedFuture(new SwarmException(ErrorCode.FORBIDDEN, "only people may list the namespaces"));
        }
        return namespaces(after, new ArrayList<>());
    }

    private Future<List<String>> namespaces(String after, List<String> found) {
        return store.namespaceAfter(after).compose(next -> {
            if (!next.isEmpty()) {
                found.add(next);
            }
            return next.isEmpty() || found.size() == NAMESPACES
                    ? Future.succeededFuture(found)
                    : namespaces(next, found);
        });
    }

    private boolean isListed(Caller caller, Filter filter, Listed listed) {
        var entry = listed.stored().entry();
        return !entry.expired(clock.instant()) && AccessRules.mayRead(caller, entry) && filter.matches(listed);
    }

    private Optional<Stored> present(Optional<Stored> found) {
        return found.filter(stored -> !stored.entry().expired(clock.instant()));
    }

    private static void allow(Caller caller, EntryId id, @Nullable Stored before, Condition condition) {
        if (before != null && DeclaredEntries.has(before.entry()) && AccessRules.mayRead(caller, before.entry())) {
            throw new SwarmException(MemoryCodes.MANAGED_BY_RESOURCE,
                    id + " is what " + before.entry().owner() + " says: change or delete that one");
        }
        if (before != null && !AccessRules.mayWrite(caller, before.entry())) {
            throw new SwarmException(MemoryCodes.NOT_SHARED,
                    id + " belongs to " + before.entry().owner()
                            + " and is not shared with you by name; to let all agents write it, its owner sets Swarm-Shared-With: *");
        }
        long version = before == null ? EntryStore.NONE : before.version();
        if (!condition.matches(version) || condition.excludes(version)) {
            throw changed(id, before);
        }
    }

    private static SwarmException changed(EntryId id, @Nullable Stored present) {
        return new SwarmException(MemoryCodes.PRECONDITION_FAILED,
                id + (present == null ? " is not there" : " is there in version " + present.version()));
    }

    private static SwarmException notFound(EntryId id) {
        return new SwarmException(ErrorCode.NOT_FOUND, "there is no entry " + id + " that you may read");
    }
}
