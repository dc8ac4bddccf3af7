package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.local.watch.Changes;
import io.claudeflow.swarm.local.watch.Informers;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Watches the metadata of all objects of all kinds, including custom resources. Repeats discovery whenever a CustomResourceDefinition is
 * added or deleted.
 */
final class KindWatcher implements AutoCloseable {
    /** Events are numerous and short-lived, and own nothing; Kubernetes' own garbage collector ignores them too. */
    private static final Set<String> IGNORED = Set.of("events.", "events.events.k8s.io");

    private final KubernetesClient client;
    private final ServedKinds discovery;
    private final Function<ResourceKind, ResourceEventHandler<GenericKubernetesResource>> handler;
    private final Map<ResourceKind, SharedIndexInformer<GenericKubernetesResource>> running = new HashMap<>();
    private final WorkQueue<String> queue;

    KindWatcher(KubernetesClient client, ServedKinds discovery,
            Function<ResourceKind, ResourceEventHandler<GenericKubernetesResource>> handler) {
        this.client = client;
        this.discovery = discovery;
        this.handler = handler;
        this.queue = new WorkQueue<>("kinds", 1, _ -> reconcile());
    }

    void start() {
        queue.add("kinds");
    }

    /** The queue runs this only once at a time. */
    private void reconcile() {
        var served = new HashSet<ResourceKind>();
        for (var kind : discovery.refresh()) {
            if (!IGNORED.contains(kind.identity())) {
                served.add(kind);
                running.computeIfAbsent(kind, this::watch);
            }
        }
        running.entrySet().removeIf(entry -> {
            if (served.contains(entry.getKey())) {
                return false;
            }
            entry.getValue().stop();
            return true;
        });
    }

    private SharedIndexInformer<GenericKubernetesResource> watch(ResourceKind kind) {
        var informer = Informers
                .persistent(client.genericKubernetesResources(kind.context())
                        .inAnyNamespace()
                        .withLimit(KubernetesClients.PAGE)
                        .runnableInformer(0))
                .itemStore(new MetadataStore())
                .addEventHandler(handler.apply(kind));
        if (kind.kind().equals("CustomResourceDefinition")) {
            informer.addEventHandler(new Changes<>(_ -> queue.add("kinds")));
        }
        var _ = informer.start();
        return informer;
    }

    @Override
    public void close() {
        queue.close();
        running.values().forEach(SharedIndexInformer::stop);
    }
}
