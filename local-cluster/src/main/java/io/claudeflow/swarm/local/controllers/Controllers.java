package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.local.watch.Informers;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/** Starts all controllers of a local cluster. They keep no state of their own: everything is read from the API. */
public final class Controllers implements AutoCloseable {
    private final KubernetesClient client;
    private final Informers informers;
    private final EventRecorder events;
    private final WorkQueues queues;
    private final GarbageCollector collector;

    private Controllers(KubernetesClient client, Informers informers, EventRecorder events,
            WorkQueues queues, GarbageCollector collector) {
        this.client = client;
        this.informers = informers;
        this.events = events;
        this.queues = queues;
        this.collector = collector;
    }

    /**
     * Starts the controllers and returns at once; they retry until the API server answers.
     *
     * @param config  administrator access, with the API server's CA certificate in {@code caCertData}
     * @param volumes the folder for the directories of persistent volumes
     */
    public static Controllers start(Config config, Path volumes) {
        var client = KubernetesClients
                .with(config, http -> http.addOrReplaceInterceptor("metadata-only", new MetadataOnly()))
                .build();
        var informers = new Informers(client);
        var events = EventRecorder.onNode(client, "local-controllers", "");
        var discovery = new ServedKinds(client);
        var collector = new GarbageCollector(client, discovery);
        var queues = new WorkQueues();
        // Each controller registers its event handlers, and starts to work when the informers start.
        var _ = new ServiceAccountController(client, informers, queues, authority(config));
        var _ = new PodBinder(client, informers, queues, EventRecorder.onNode(client, "default-scheduler", ""));
        var _ = new NamespaceController(client, informers, queues, discovery);
        var _ = new VolumeController(client, informers, queues, events, volumes);
        var _ = new ReplicaSetController(client, informers, queues, events);
        var _ = new DeploymentController(client, informers, queues, events);
        var _ = new StatefulSetController(client, informers, queues, events);
        var _ = new JobController(client, informers, queues, events);
        var _ = new EndpointSliceController(client, informers, queues);
        informers.start();
        collector.start();
        return new Controllers(client, informers, events, queues, collector);
    }

    private static String authority(Config config) {
        var data = config.getCaCertData();
        if (data == null) {
            throw new IllegalArgumentException("config has no caCertData: pods would get no authority to trust");
        }
        return data.contains("BEGIN CERTIFICATE")
                ? data
                : new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
    }

    /** Stops the controllers; waits at most 5 s for running reconciliations of each. */
    @Override
    public void close() {
        informers.close();
        queues.close();
        collector.close();
        events.close();
        client.close();
    }
}
