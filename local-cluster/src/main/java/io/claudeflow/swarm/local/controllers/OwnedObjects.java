package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.local.controllers.OwnerGraph.Item;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Modifies and deletes objects of any kind for the garbage collector. Each call checks the object's UID, so that another object with the
 * same name is never changed.
 */
final class OwnedObjects {
    private final KubernetesClient client;

    OwnedObjects(KubernetesClient client) {
        this.client = client;
    }

    @Nullable
    GenericKubernetesResource get(ResourceKind kind, String namespace, String name) {
        return resource(kind, namespace, name).get();
    }

    /** Deletes the object if it still has that UID. */
    void delete(Item item, DeletionPropagation propagation) {
        ApiWrites.delete(client, item.kind().path(item.namespace(), item.name()), item.uid(), propagation);
    }

    /** Removes owner references from the object. */
    void removeOwners(Item item, Set<String> uids) {
        edit(item,
                object -> object.getMetadata().getOwnerReferences().removeIf(owner -> uids.contains(owner.getUid())));
    }

    /** Sets blockOwnerDeletion to false, so that the object's owners can be deleted before it. */
    void unblockOwners(Item item) {
        edit(item, object -> {
            boolean changed = false;
            for (var owner : object.getMetadata().getOwnerReferences()) {
                changed |= Boolean.TRUE.equals(owner.getBlockOwnerDeletion());
                owner.setBlockOwnerDeletion(false);
            }
            return changed;
        });
    }

    void removeFinalizer(Item item, String finalizer) {
        edit(item, object -> object.getMetadata().getFinalizers().remove(finalizer));
    }

    /** Updates the object with its resource version; throws on a conflict, and the caller retries. */
    private void edit(Item item, Predicate<GenericKubernetesResource> edit) {
        var resource = resource(item.kind(), item.namespace(), item.name());
        var object = resource.get();
        if (object == null || !object.getMetadata().getUid().equals(item.uid()) || !edit.test(object)) {
            return;
        }
        ApiWrites.unlessGone(() -> client.raw(item.kind().path(item.namespace(), item.name()), "PUT", object));
    }

    private Resource<GenericKubernetesResource> resource(ResourceKind kind, String namespace, String name) {
        var all = client.genericKubernetesResources(kind.context());
        return kind.namespaced() ? all.inNamespace(namespace).withName(name) : all.withName(name);
    }
}
