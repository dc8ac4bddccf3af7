package io.claudeflow.swarm.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the API wherever an informer would read its cache. */
record ApiReader<T extends HasMetadata>(KubernetesClient client, Class<T> kind) implements IndexerResourceCache<T> {
    @Override
    public Optional<T> get(ResourceID id) {
        return list(id.getNamespace().orElseThrow(), one -> one.getMetadata().getName().equals(id.getName()))
                .findFirst();
    }

    @Override
    public Stream<T> list(String namespace, Predicate<T> predicate) {
        return client.resources(kind).inNamespace(namespace).list().getItems().stream().filter(predicate);
    }

    @Override
    public Stream<T> list(Predicate<T> predicate) {
        return client.resources(kind).inAnyNamespace().list().getItems().stream().filter(predicate);
    }

    @Override
    public Stream<ResourceID> keys() {
        return list(_ -> true).map(ResourceID::fromResource);
    }

    @Override
    public List<T> byIndex(String index, String key) {
        assertEquals(Cache.NAMESPACE_INDEX, index);
        return list(key, _ -> true).toList();
    }

    @Override
    public void addIndexers(Map<String, Function<T, List<String>>> indexers) {
        throw new UnsupportedOperationException(indexers.keySet().toString());
    }
}
