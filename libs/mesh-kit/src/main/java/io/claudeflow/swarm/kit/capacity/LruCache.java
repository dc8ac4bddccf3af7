package io.claudeflow.swarm.kit.capacity;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A map that drops the entries that were used least recently once their weights exceed a limit. Any thread. */
public final class LruCache<K, V> {
    private final Map<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final long maxWeight;
    private final Function<V, Integer> weigher;
    private long weight;

    public LruCache(int maxEntries) {
        this(maxEntries, _ -> 1);
    }

    public LruCache(long maxWeight, Function<V, Integer> weigher) {
        this.maxWeight = maxWeight;
        this.weigher = weigher;
    }

    public synchronized Optional<V> find(K key) {
        return Optional.ofNullable(entries.get(key));
    }

    /** The loader runs without the lock. If several threads load one key, all get the first value. */
    public V get(K key, Supplier<V> loader) {
        var value = find(key).orElseGet(loader);
        synchronized (this) {
            var first = find(key).orElse(value);
            put(key, first);
            return first;
        }
    }

    public synchronized void put(K key, V value) {
        var replaced = entries.put(key, value);
        weight += weigher.apply(value) - (replaced == null ? 0 : weigher.apply(replaced));
        for (var oldest = entries.values().iterator(); weight > maxWeight;) {
            weight -= weigher.apply(oldest.next());
            oldest.remove();
        }
    }
}
