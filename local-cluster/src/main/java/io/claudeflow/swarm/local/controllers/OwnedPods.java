package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;

/**
 * Reads, creates and deletes the pods of a controller's object. Reads from the API server, because an informer's cache may not contain a
 * pod that was just created.
 */
final class OwnedPods {
    private final KubernetesClient client;
    private final EventRecorder events;

    OwnedPods(KubernetesClient client, EventRecorder events) {
        this.client = client;
        this.events = events;
    }

    List<Pod> of(HasMetadata owner, LabelSelector selector) {
        return client.pods()
                .inNamespace(owner.getMetadata().getNamespace())
                .withLabelSelector(selector)
                .list()
                .getItems()
                .stream()
                .filter(pod -> PodTemplates.controlledBy(pod, owner))
                .toList();
    }

    /** Creates the pod unless it exists already. */
    void create(HasMetadata owner, Pod pod) {
        try {
            client.pods().resource(pod).create();
            events.normal(owner, "SuccessfulCreate", "Created pod: " + pod.getMetadata().getName());
        } catch (KubernetesClientException e) {
            if (e.getCode() == 409) {
                return;
            }
            events.warning(owner, "FailedCreate", "Error creating: " + e.getMessage());
            throw e;
        }
    }

    /** Deletes the pod with its own grace period, if it still has that UID. */
    void delete(HasMetadata owner, Pod pod) {
        var meta = pod.getMetadata();
        var path = "/api/v1/namespaces/" + meta.getNamespace() + "/pods/" + meta.getName();
        if (ApiWrites.delete(client, path, meta.getUid(), DeletionPropagation.BACKGROUND)) {
            events.normal(owner, "SuccessfulDelete", "Deleted pod: " + meta.getName());
        }
    }
}
