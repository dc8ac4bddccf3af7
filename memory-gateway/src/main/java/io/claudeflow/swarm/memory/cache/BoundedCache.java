package io.claudeflow.swarm.memory.cache;

import io.claudeflow.swarm.memory.entry.EntryId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A cache of limited size. When it is full, it samples some random entries and evicts the one with the lowest worth under its policy, as
 * Redis does. That is nearly as good as an exact order, and a read only has to update the entry's counters. Entries with a high priority
 * are evicted only when the sample has no others.
 */
final class BoundedCache {
    private static final int LOOKED_AT = 8;
    /** An entry larger than this fraction (1/16) of the cache is not cached, because it would evict too many others. */
    private static final int LARGEST_PART = 16;

    private final CachePolicy policy;
    private final long room;
    private final SplittableRandom random;
    private final Map<EntryId, Cached> byId = new ConcurrentHashMap<>();
    private final List<Cached> all = new ArrayList<>();
    private long size;
    private final LongAdder evicted = new LongAdder();

    /**
     * @param room   the size limit, in bytes
     * @param random selects the sampled entries
     */
    BoundedCache(CachePolicy policy, long room, SplittableRandom random) {
        this.policy = policy;
        this.room = room;
        this.random = random;
    }

    /** Any thread. */
    @Nullable
    Cached get(EntryId id) {
        return byId.get(id);
    }

    void put(Cached cached) {
        remove(cached.id());
        if (cached.size() > room / LARGEST_PART) {
            return;
        }
        while (size + cached.size() > room) {
            remove(leastWorth(cached.came()).id());
            evicted.increment();
        }
        cached.slot = all.size();
        all.add(cached);
        var _ = byId.put(cached.id(), cached);
        size += cached.size();
    }

    private Cached leastWorth(long now) {
        var least = all.get(random.nextInt(all.size()));
        for (int n = 1; n < LOOKED_AT; n++) {
            var other = all.get(random.nextInt(all.size()));
            if (other.lasting() == least.lasting()
                    ? policy.worth(other, now) < policy.worth(least, now)
                    : least.lasting()) {
                least = other;
            }
        }
        return least;
    }

    void remove(EntryId id) {
        var gone = byId.remove(id);
        if (gone != null) {
            var last = all.removeLast();
            if (last != gone) {
                last.slot = gone.slot;
                all.set(gone.slot, last);
            }
            size -= gone.size();
        }
    }

    void clear() {
        byId.clear();
        all.clear();
        size = 0;
    }

    long size() {
        return size;
    }

    /** The number of evicted entries. Any thread. */
    long evicted() {
        return evicted.sum();
    }
}
