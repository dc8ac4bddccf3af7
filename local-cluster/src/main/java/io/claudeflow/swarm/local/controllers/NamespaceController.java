package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.local.watch.Informers;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Deletes all objects in a namespace that is being deleted, and finalizes the namespace when it is empty. What delays it (finalizers of
 * others, pods in their grace period) is reported in the namespace's condition NamespaceContentRemaining.
 */
final class NamespaceController {
    private static final String FINALIZER = "kubernetes";
    private static final Duration FIRST_LOOK = Duration.ofMillis(50);
    private static final Duration LAST_LOOK = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final ServedKinds discovery;
    private final WorkQueue<String> queue;
    private final Map<String, Rest> rests = new ConcurrentHashMap<>();

    /** The kinds of objects that were left in a namespace, and the delay until the next check. */
    private record Rest(List<ResourceKind> kinds, Duration pause) {
        static final Rest UNKNOWN = new Rest(List.of(), FIRST_LOOK);

        Rest next(List<ResourceKind> left) {
            return new Rest(left, Backoff.delay(pause, LAST_LOOK, 1));
        }
    }

    NamespaceController(KubernetesClient client, Informers informers, WorkQueues queues, ServedKinds discovery) {
        this.client = client;
        this.discovery = discovery;
        this.queue = queues.create("namespaces", 4, this::reconcile);
        informers.onChange(Namespace.class, namespace -> {
            if (namespace.getMetadata().getDeletionTimestamp() != null) {
                queue.add(namespace.getMetadata().getName());
            }
        });
    }

    private void reconcile(String name) {
        var namespace = client.namespaces().withName(name).get();
        if (namespace == null || namespace.getMetadata().getDeletionTimestamp() == null
                || !namespace.getSpec().getFinalizers().contains(FINALIZER)) {
            rests.remove(name);
            return;
        }
        var rest = rests.getOrDefault(name, Rest.UNKNOWN);
        var remaining = empty(name, rest.kinds());
        if (remaining.isEmpty()) {
            // Custom resources first, because their operators recreate dependent objects as long as they exist.
            remaining = empty(name, discovery.refresh().reversed());
        }
        if (remaining.isEmpty()) {
            rests.remove(name);
            finish(namespace);
            return;
        }
        if (rest.pause().equals(LAST_LOOK)) {
            tell(namespace, remaining);
        }
        rests.put(name, rest.next(List.copyOf(remaining.keySet())));
        queue.addAfter(name, rest.pause());
    }

    /** Deletes all objects of these kinds; returns those that still exist afterwards. */
    private Map<ResourceKind, List<GenericKubernetesResource>> empty(String namespace, List<ResourceKind> kinds) {
        var remaining = new LinkedHashMap<ResourceKind, List<GenericKubernetesResource>>();
        for (var kind : kinds) {
            var there = kind.namespaced() ? list(kind, namespace) : List.<GenericKubernetesResource>of();
            there.stream()
                    .filter(object -> object.getMetadata().getDeletionTimestamp() == null)
                    .forEach(object -> delete(kind, object));
            var left = there.isEmpty() ? there : list(kind, namespace);
            if (!left.isEmpty()) {
                remaining.put(kind, left);
            }
        }
        return remaining;
    }

    private List<GenericKubernetesResource> list(ResourceKind kind, String namespace) {
        try {
            return client.genericKubernetesResources(kind.context()).inNamespace(namespace).list().getItems();
        } catch (KubernetesClientException e) {
            // The kind may have been removed since discovery.
            if (e.getCode() == 404 || e.getCode() == 405) {
                return List.of();
            }
            throw e;
        }
    }

    private void delete(ResourceKind kind, GenericKubernetesResource object) {
        var meta = object.getMetadata();
        ApiWrites.delete(client, kind.path(meta.getNamespace(), meta.getName()), meta.getUid(),
                DeletionPropagation.BACKGROUND);
    }

    private void finish(Namespace namespace) {
        namespace.getSpec().getFinalizers().removeIf(FINALIZER::equals);
        var path = "/api/v1/namespaces/" + namespace.getMetadata().getName() + "/finalize";
        ApiWrites.unlessGone(() -> client.raw(path, "PUT", namespace));
    }

    private void tell(Namespace namespace, Map<ResourceKind, List<GenericKubernetesResource>> remaining) {
        var parts = new ArrayList<String>();
        remaining.forEach((kind, objects) -> {
            var finalizers = objects.stream()
                    .flatMap(object -> object.getFinalizers().stream())
                    .distinct()
                    .sorted()
                    .toList();
            parts.add(kind.identity() + " has " + objects.size() + " resource instances"
                    + (finalizers.isEmpty() ? "" : " with finalizers " + String.join(", ", finalizers)));
        });
        Collections.sort(parts);
        var message = "Some resources are remaining: " + String.join("; ", parts);
        if (namespace.getStatus().getConditions().stream().anyMatch(c -> message.equals(c.getMessage()))) {
            return;
        }
        client.namespaces().resource(namespace).editStatus(current -> {
            current.getStatus().getConditions().removeIf(c -> "NamespaceContentRemaining".equals(c.getType()));
            current.getStatus()
                    .getConditions()
                    .add(new NamespaceConditionBuilder().withType("NamespaceContentRemaining")
                            .withStatus("True")
                            .withReason("SomeResourcesRemain")
                            .withMessage(message)
                            .withLastTransitionTime(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                            .build());
            return current;
        });
    }
}
