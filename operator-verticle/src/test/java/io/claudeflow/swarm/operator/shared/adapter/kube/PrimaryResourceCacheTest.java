package io.claudeflow.swarm.operator.shared.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.impl.cache.CacheImpl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PrimaryResourceCacheTest {
    private final PrimaryResourceCache<ConfigMap> view = PrimaryResourceCache.ofManyNamespaces(ConfigMap.class,
            _ -> "");
    /** How many resources the store has handed out. */
    private int read;

    /** The informer's store calls its index function in the middle of an update, which is when another thread may read. */
    @Test
    void aResourceIsListedWhileItIsUpdated() {
        var sizes = new HashSet<Integer>();
        var store = new CacheImpl<ConfigMap>(Cache.NAMESPACE_INDEX, resource -> {
            sizes.add(view.list("a").size());
            return Cache.metaNamespaceIndexFunc(resource);
        }, Cache::metaNamespaceKeyFunc);
        var events = start(store);
        Stream.of(in("a"), in("b")).forEach(resource -> {
            store.put(resource);
            events.onResourceCreated(resource);
        });
        sizes.clear();

        store.put(in("a"));

        assertEquals(Set.of(1), sizes);
    }

    @Test
    void aNamespaceIsListedAndAllAreCountedWithoutReadingTheOthers() {
        var store = new CacheImpl<ConfigMap>();
        IntStream.range(0, 500).forEach(number -> store.put(in("team-" + number)));
        start(store);
        read = 0;

        assertEquals(List.of(in("team-7")), view.list("team-7"));
        assertEquals(500, view.size());
        assertEquals(1, read);
    }

    @Test
    void aLateDeletionDoesNotHideTheResourceThatHasTakenItsName() {
        var store = new CacheImpl<ConfigMap>();
        store.put(in("a"));
        var events = start(store);

        events.onResourceDeleted(in("a"));
        assertEquals(1, view.list("a").size());

        store.remove(in("a"));
        events.onResourceDeleted(in("a"));
        assertEquals(List.of(), view.list("a"));
        assertEquals(0, view.size());
    }

    @SuppressWarnings("unchecked") // The source hears the events of its own kind.
    private ResourceEventAware<ConfigMap> start(CacheImpl<ConfigMap> store) {
        var source = view.source(new EventSourceContext<>(new StoreReader(store), null, null, ConfigMap.class));
        source.start();
        return (ResourceEventAware<ConfigMap>) source;
    }

    private static ConfigMap in(String namespace) {
        return new ConfigMapBuilder().withNewMetadata().withName("one").withNamespace(namespace).endMetadata().build();
    }

    /** Reads the store as the SDK does. */
    private final class StoreReader implements IndexerResourceCache<ConfigMap> {
        private final CacheImpl<ConfigMap> store;

        StoreReader(CacheImpl<ConfigMap> store) {
            this.store = store;
        }

        @Override
        public Optional<ConfigMap> get(ResourceID id) {
            read++;
            return Optional.ofNullable(store.getByKey(id.getNamespace().orElseThrow() + "/" + id.getName()));
        }

        @Override
        public Stream<ConfigMap> list(String namespace, Predicate<ConfigMap> predicate) {
            return list(predicate).filter(one -> one.getMetadata().getNamespace().equals(namespace));
        }

        @Override
        public Stream<ConfigMap> list(Predicate<ConfigMap> predicate) {
            read += store.list().size();
            return store.list().stream().filter(predicate);
        }

        @Override
        public Stream<ResourceID> keys() {
            return list().map(ResourceID::fromResource);
        }

        @Override
        public List<ConfigMap> byIndex(String index, String key) {
            return store.byIndex(index, key);
        }

        @Override
        public void addIndexers(Map<String, Function<ConfigMap, List<String>>> indexers) {
            store.addIndexers(indexers);
        }
    }
}
