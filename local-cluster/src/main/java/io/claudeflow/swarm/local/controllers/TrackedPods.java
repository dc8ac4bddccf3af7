package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.local.watch.Informers;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Optional;

/** Removes the tracking finalizer from pods of Jobs: when their Job has counted them, or when their Job does not exist any more. */
final class TrackedPods {
    private final KubernetesClient client;
    private final SharedIndexInformer<Pod> pods;
    private final WorkQueue<NamespacedName> orphans;

    TrackedPods(KubernetesClient client, Informers informers, WorkQueues queues) {
        this.client = client;
        this.pods = informers.of(Pod.class);
        this.orphans = queues.create("job-orphans", 2, this::reconcile);
        informers.onChange(Pod.class, pod -> {
            if (JobPods.tracked(pod)
                    && (job(pod).isEmpty() || pod.getMetadata().getDeletionTimestamp() != null)) {
                orphans.add(NamespacedName.of(pod));
            }
        });
    }

    /** Releases the pods of a deleted Job. */
    void jobGone(NamespacedName job) {
        pods.getStore()
                .list()
                .stream()
                .filter(JobPods::tracked)
                .filter(pod -> Owners.controller(pod, "Job").filter(job::equals).isPresent())
                .forEach(pod -> orphans.add(NamespacedName.of(pod)));
    }

    /** Removes the finalizer if it is still at the same index; does nothing when the pod is gone. */
    void release(Pod pod) {
        var meta = pod.getMetadata();
        int at = meta.getFinalizers().indexOf(JobPods.FINALIZER);
        if (at < 0) {
            return;
        }
        var place = "\"path\":\"/metadata/finalizers/" + at + "\"";
        var patch = "[{\"op\":\"test\",\"path\":\"/metadata/uid\",\"value\":\"" + meta.getUid() + "\"},"
                + "{\"op\":\"test\"," + place + ",\"value\":\"" + JobPods.FINALIZER + "\"},"
                + "{\"op\":\"remove\"," + place + "}]";
        ApiWrites.unlessGone(() -> client.pods()
                .inNamespace(meta.getNamespace())
                .withName(meta.getName())
                .patch(PatchContext.of(PatchType.JSON), patch));
    }

    private void reconcile(NamespacedName key) {
        var pod = client.pods().inNamespace(key.namespace()).withName(key.name()).get();
        if (pod == null || !JobPods.tracked(pod)) {
            return;
        }
        var owner = job(pod).orElse(null);
        var job = owner == null
                ? null
                : client.batch().v1().jobs().inNamespace(key.namespace()).withName(owner.getName()).get();
        if (owner == null || job == null || !job.getMetadata().getUid().equals(owner.getUid())) {
            release(pod);
        }
    }

    private static Optional<OwnerReference> job(Pod pod) {
        return pod.getMetadata()
                .getOwnerReferences()
                .stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()) && "Job".equals(owner.getKind()))
                .findFirst();
    }
}
