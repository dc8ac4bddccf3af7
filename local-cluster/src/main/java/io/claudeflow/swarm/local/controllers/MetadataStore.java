package io.claudeflow.swarm.local.controllers;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import org.jspecify.annotations.Nullable;

/** An informer's store that keeps only the metadata that garbage collection needs. */
final class MetadataStore extends BasicItemStore<GenericKubernetesResource> {
    MetadataStore() {
        super(Cache::metaNamespaceKeyFunc);
    }

    @Override
    public @Nullable GenericKubernetesResource put(String key, GenericKubernetesResource object) {
        return super.put(key, reduced(object));
    }

    private static GenericKubernetesResource reduced(GenericKubernetesResource object) {
        var meta = object.getMetadata();
        var reduced = new GenericKubernetesResource();
        reduced.setApiVersion(object.getApiVersion());
        reduced.setKind(object.getKind());
        reduced.setMetadata(new ObjectMetaBuilder().withNamespace(meta.getNamespace())
                .withName(meta.getName())
                .withUid(meta.getUid())
                .withResourceVersion(meta.getResourceVersion())
                .withDeletionTimestamp(meta.getDeletionTimestamp())
                .withFinalizers(meta.getFinalizers())
                .withOwnerReferences(meta.getOwnerReferences())
                .build());
        return reduced;
    }
}
