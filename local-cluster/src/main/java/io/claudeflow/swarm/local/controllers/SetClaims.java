package io.claudeflow.swarm.local.controllers;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * The PersistentVolumeClaims {@code <template>-<set>-<n>} of a StatefulSet. They are kept when pods are deleted, unless the retention
 * policy says otherwise. Then they get an owner reference, to the set for {@code whenDeleted: Delete} and to the pod for {@code whenScaled:
 * Delete}, and the garbage collector deletes them.
 */
final class SetClaims {
    private final KubernetesClient client;
    private final Store<PersistentVolumeClaim> cache;

    SetClaims(KubernetesClient client, Store<PersistentVolumeClaim> cache) {
        this.cache = cache;
        this.client = client;
    }

    /** Creates the missing claims of one ordinal. */
    void ensure(StatefulSet set, int ordinal) {
        for (var template : set.getSpec().getVolumeClaimTemplates()) {
            var present = client.persistentVolumeClaims()
                    .inNamespace(namespace(set))
                    .withName(name(set, template, ordinal))
                    .get();
            if (present != null) {
                if (present.getMetadata().getDeletionTimestamp() != null) {
                    throw new IllegalStateException("claim " + present.getMetadata().getName() + " is being deleted");
                }
                continue;
            }
            var labels = new HashMap<>(PodTemplates.orEmpty(template.getMetadata().getLabels()));
            labels.putAll(PodTemplates.orEmpty(set.getSpec().getSelector().getMatchLabels()));
            var owners = new ArrayList<OwnerReference>(template.getMetadata().getOwnerReferences());
            if (deletedWithSet(set)) {
                owners.add(PodTemplates.reference(set));
            }
            var claim = new PersistentVolumeClaimBuilder().withNewMetadata()
                    .withName(name(set, template, ordinal))
                    .withNamespace(namespace(set))
                    .withLabels(labels)
                    .withAnnotations(template.getMetadata().getAnnotations())
                    .withOwnerReferences(owners)
                    .endMetadata()
                    .withSpec(template.getSpec())
                    .build();
            ApiWrites.unlessThere(() -> client.persistentVolumeClaims().resource(claim).create());
        }
    }

    /** Replaces the pod's volumes that have the names of claim templates by the ordinal's claims. */
    void mount(StatefulSet set, int ordinal, Pod pod) {
        var volumes = pod.getSpec().getVolumes();
        for (var template : set.getSpec().getVolumeClaimTemplates()) {
            var volume = template.getMetadata().getName();
            volumes.removeIf(old -> volume.equals(old.getName()));
            volumes.add(new VolumeBuilder().withName(volume)
                    .withNewPersistentVolumeClaim(name(set, template, ordinal), false)
                    .build());
        }
    }

    /** Adds or removes the existing claims' owner reference to the set, according to its retention policy. */
    void follow(StatefulSet set) {
        if (set.getSpec().getVolumeClaimTemplates().isEmpty()) {
            return;
        }
        int first = StatefulSetController.start(set);
        for (int ordinal = first; ordinal < first + StatefulSetController.replicas(set); ordinal++) {
            for (var template : set.getSpec().getVolumeClaimTemplates()) {
                var name = name(set, template, ordinal);
                var cached = cache.getByKey(new NamespacedName(namespace(set), name).toString());
                if (cached != null && owned(cached, set) == deletedWithSet(set)) {
                    continue;
                }
                var claim = client.persistentVolumeClaims().inNamespace(namespace(set)).withName(name).get();
                if (claim != null) {
                    own(claim, set);
                }
            }
        }
    }

    private static boolean owned(PersistentVolumeClaim claim, StatefulSet set) {
        return claim.getOwnerReferenceFor(set).isPresent();
    }

    private void own(PersistentVolumeClaim claim, StatefulSet set) {
        var owners = claim.getMetadata().getOwnerReferences();
        boolean owned = owned(claim, set);
        if (owned == deletedWithSet(set)) {
            return;
        }
        if (owned) {
            owners.removeIf(owner -> owner.getUid().equals(set.getMetadata().getUid()));
        } else {
            owners.add(PodTemplates.reference(set));
        }
        client.persistentVolumeClaims().resource(claim).update();
    }

    /** Makes a pod that is removed by scaling in the owner of its claims, if the retention policy requires that. */
    void beforeScaleIn(StatefulSet set, Pod pod) {
        var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        if (policy == null || !"Delete".equals(policy.getWhenScaled())) {
            return;
        }
        for (var template : set.getSpec().getVolumeClaimTemplates()) {
            var claim = client.persistentVolumeClaims()
                    .inNamespace(namespace(set))
                    .withName(template.getMetadata().getName() + "-" + pod.getMetadata().getName())
                    .get();
            if (claim != null) {
                claim.getMetadata().setOwnerReferences(List.of(PodTemplates.reference(pod)));
                client.persistentVolumeClaims().resource(claim).update();
            }
        }
    }

    private static boolean deletedWithSet(StatefulSet set) {
        var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        return policy != null && "Delete".equals(policy.getWhenDeleted());
    }

    private static String name(StatefulSet set, PersistentVolumeClaim template, int ordinal) {
        return template.getMetadata().getName() + "-" + set.getMetadata().getName() + "-" + ordinal;
    }

    private static String namespace(StatefulSet set) {
        return set.getMetadata().getNamespace();
    }
}
