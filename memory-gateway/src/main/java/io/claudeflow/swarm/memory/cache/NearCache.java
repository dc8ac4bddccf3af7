package io.claudeflow.swarm.memory.cache;

import io.claudeflow.swarm.memory.entry.Changed;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.Changes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.ForwardingStore;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cache of entries in front of the store. A change invalidates an entry when the store reports it. Before a read is answered from the
 * cache, the store is asked for the changes that it has not reported yet, so a read sees every write that was acknowledged before it began.
 * Reads that arrive together share that check.
 */
public final class NearCache extends ForwardingStore {

    private final BoundedCache cache;
    private final LongSupplier nanos;
    private final SharedCall<Predicate<EntryId>> checks;
    private final Map<EntryId, SharedCall<Optional<Stored>>> fetches = new HashMap<>();
    /** The running reads whose answers may be cached. */
    private final Map<EntryId, Future<Optional<Stored>>> reading = new HashMap<>();
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    /** Whether a change was reported since the start or the last gap. Until then, the store may skip changes without notice. */
    private boolean following;

    /**
     * @param room  the size limit, in bytes
     * @param nanos a monotonic clock
     */
    public NearCache(EntryStore store, CachePolicy policy, long room, LongSupplier nanos) {
        super(store);
        this.cache = new BoundedCache(policy, room, new SplittableRandom());
        this.nanos = nanos;
        this.checks = new SharedCall<>(store::unreported);
    }

    @Override
    public Future<Optional<Stored>> read(EntryId id) {
        if (!has(id)) {
            return fetch(id);
        }
        return checks.next().compose(unreported -> {
            var cached = cached(id, unreported);
            return cached == null ? fetch(id) : cached;
        });
    }

    /** Whether a check of {@link #unreported} is likely to let the cache answer. Any thread. */
    public boolean has(EntryId id) {
        var known = cache.get(id);
        return known != null && known.followed() && store.tracksUnreported();
    }

    /**
     * The completed result of {@link #read}; null: it has to ask the store. Any thread.
     *
     * @param unreported from a call that started after the read began
     */
    public @Nullable Future<Optional<Stored>> cached(EntryId id, Predicate<EntryId> unreported) {
        var known = cache.get(id);
        if (known == null || !known.followed() || unreported.test(id)) {
            return null;
        }
        known.use(nanos.getAsLong());
        hits.increment();
        return Future.succeededFuture(known.stored());
    }

    /**
     * The entry from the cache, however old, else from the store. Sufficient as the basis of a write, because a write names the expected
     * version.
     */
    public Future<Optional<Stored>> recall(EntryId id) {
        var known = cache.get(id);
        return known == null ? load(id) : Future.succeededFuture(known.stored());
    }

    /** The current entry, always read from the store. */
    public Future<Optional<Stored>> reread(EntryId id) {
        forget(id);
        return load(id);
    }

    /** Reads from the store. Reads of an entry that arrive together share one call. */
    public Future<Optional<Stored>> fetch(EntryId id) {
        misses.increment();
        return load(id);
    }

    private Future<Optional<Stored>> load(EntryId id) {
        var shared = fetches.computeIfAbsent(id, _ -> new SharedCall<>(() -> ask(id)));
        return shared.next().andThen(_ -> {
            if (shared.idle()) {
                fetches.remove(id, shared);
            }
        });
    }

    private Future<Optional<Stored>> ask(EntryId id) {
        boolean followed = following;
        var asked = store.read(id);
        if (!asked.isComplete()) {
            var _ = reading.put(id, asked);
        }
        return asked.onComplete(answer -> {
            // The read is no longer registered when the entry has changed meanwhile; then its result is not cached.
            if (reading.remove(id, asked) && answer.succeeded()) {
                remember(id, answer.result(), followed);
            }
        });
    }

    private void forget(EntryId id) {
        var _ = reading.remove(id);
        cache.remove(id);
    }

    @Override
    public Future<Optional<List<Stored>>> change(List<Step> steps) {
        return store.change(steps).onComplete(done -> {
            steps.forEach(step -> forget(step.id()));
            if (done.succeeded() && done.result().isPresent()) {
                remember(steps, done.result().get());
            }
        });
    }

    private void remember(List<Step> steps, List<Stored> written) {
        int at = 0;
        for (var step : steps) {
            // A later change may have been reported before this write was acknowledged, and will not be reported again.
            remember(step.id(), step.entry() == null ? Optional.empty() : Optional.of(written.get(at++)), false);
        }
    }

    /** Caches an entry unless it is encrypted, because its value should not stay in memory in plain text. */
    private void remember(EntryId id, Optional<Stored> stored, boolean followed) {
        if (stored.filter(known -> known.entry().labels().encryption()).isEmpty()) {
            cache.put(new Cached(id, unchanged(id, stored), nanos.getAsLong(), followed));
        }
    }

    /**
     * Keeps the existing objects when the version is unchanged, because the garbage collector has already moved them to the old generation.
     */
    private Optional<Stored> unchanged(EntryId id, Optional<Stored> stored) {
        var known = cache.get(id);
        return known != null && known.stored().map(Stored::version).equals(stored.map(Stored::version))
                ? known.stored()
                : stored;
    }

    @Override
    public void follow(Changes changes) {
        store.follow(new Changes() {
            @Override
            public void changed(Changed change) {
                heard(change);
                changes.changed(change);
            }

            @Override
            public void missed() {
                following = false;
                reading.clear();
                cache.clear();
                changes.missed();
            }

        });
    }

    private void heard(Changed change) {
        following = true;
        var id = change.id();
        var _ = reading.remove(id);
        var known = cache.get(id);
        long version = known == null ? NONE : known.stored().map(Stored::version).orElse(NONE);
        // The store also reports this gateway's own writes.
        boolean ours = change.kind() == Changed.Kind.WRITTEN
                ? version >= change.version()
                : known != null && known.stored().isEmpty();
        if (!ours) {
            cache.remove(id);
        } else if (known != null && version == change.version()) {
            known.follow();
        }
    }

    /** Reads answered from the cache. Any thread. */
    public long hits() {
        return hits.sum();
    }

    /** Reads that the cache could not answer, without those that only prepare a write. Any thread. */
    public long misses() {
        return misses.sum();
    }

    /** The number of evicted entries. Any thread. */
    public long evicted() {
        return cache.evicted();
    }
}
