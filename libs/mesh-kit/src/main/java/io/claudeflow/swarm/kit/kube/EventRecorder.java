package io.claudeflow.swarm.kit.kube;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes Kubernetes Events, as {@code kubectl describe} shows them. A separate thread writes them one by one; a repeated reason and message
 * about the same object increments the Event's count. At most {@value #QUEUE} are queued and further ones dropped, because Events are only
 * informative.
 */
public final class EventRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);
    private static final int QUEUE = 1_000;
    private static final int REMEMBERED = 1_000;

    private final KubernetesClient client;
    private final String component;
    private final String instance;
    private final @Nullable String node;
    private final BlockingQueue<Note> queue = new ArrayBlockingQueue<>(QUEUE);
    private final Map<String, Integer> counts = new LinkedHashMap<>();
    private final Thread writer;

    /**
     * Starts the writer.
     *
     * @param component reporting component
     * @param instance its pod
     */
    public EventRecorder(KubernetesClient client, String component, String instance, ThreadFactory threads) {
        this(client, component, instance, null, threads);
    }

    private EventRecorder(KubernetesClient client, String component, String instance, @Nullable String node,
            ThreadFactory threads) {
        this.client = client;
        this.component = component;
        this.instance = instance;
        this.node = node;
        this.writer = threads.newThread(this::write);
        writer.start();
    }

    /** For a component of Kubernetes itself; the node is empty unless the component belongs to one. */
    public static EventRecorder onNode(KubernetesClient client, String component, String node) {
        return new EventRecorder(client, component, node, node.isEmpty() ? null : node,
                Thread.ofVirtual().name("events-" + component).factory());
    }

    /** Records an Event of type Normal. */
    public void normal(HasMetadata about, String reason, String message) {
        normal(about, null, reason, message);
    }

    /** @param fieldPath the part of the object, for example {@code spec.containers{main}} */
    public void normal(HasMetadata about, @Nullable String fieldPath, String reason, String message) {
        offer(new Note(about, fieldPath, "Normal", reason, message, Instant.now(), null));
    }

    /** Records an Event of type Warning: somebody should look at it. */
    public void warning(HasMetadata about, String reason, String message) {
        warning(about, null, reason, message);
    }

    public void warning(HasMetadata about, @Nullable String fieldPath, String reason, String message) {
        offer(new Note(about, fieldPath, "Warning", reason, message, Instant.now(), null));
    }

    /** Records an Event under a unique key, so that it is written once even if it is recorded again after a restart. */
    public void once(HasMetadata about, boolean warning, String reason, String message, Instant at, String key) {
        offer(new Note(about, null, warning ? "Warning" : "Normal", reason, message, at, key));
    }

    private void offer(Note note) {
        if (!queue.offer(note)) {
            LOG.atDebug().addKeyValue("reason", note.reason).log("event dropped: the queue is full");
        }
    }

    private void write() {
        try {
            while (true) {
                write(queue.take());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(Note note) {
        try {
            var name = note.name();
            int count = note.key == null ? counts.merge(name, 1, Integer::sum) : 1;
            if (counts.size() > REMEMBERED) {
                counts.remove(counts.keySet().iterator().next());
            }
            if (count == 1 || !raised(note, name, count)) {
                create(note, name);
            }
        } catch (RuntimeException e) {
            // Events are best effort: the namespace may be being deleted, and nothing depends on them.
            LOG.atDebug().addKeyValue("reason", note.reason).setCause(e).log("event not written");
        }
    }

    private void create(Note note, String name) {
        try {
            client.resource(event(note, name)).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            if (note.key == null) {
                var before = client.v1().events().inNamespace(note.namespace()).withName(name).get();
                int count = before == null || before.getCount() == null ? 2 : before.getCount() + 1;
                counts.put(name, count);
                boolean _ = raised(note, name, count);
            }
        }
    }

    /** Increments the Event's count. False when the Event is gone: the API server keeps Events for an hour by default. */
    private boolean raised(Note note, String name, int count) {
        var patch = new EventBuilder().withNewMetadata()
                .withName(name)
                .withNamespace(note.namespace())
                .endMetadata()
                .withCount(count)
                .withLastTimestamp(note.time())
                .build();
        try {
            client.resource(patch).patch(PatchContext.of(PatchType.JSON_MERGE));
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            counts.put(name, 1);
            return false;
        }
    }

    private io.fabric8.kubernetes.api.model.Event event(Note note, String name) {
        var meta = note.about.getMetadata();
        return new EventBuilder().withNewMetadata()
                .withName(name)
                .withNamespace(note.namespace())
                .endMetadata()
                .withNewInvolvedObject()
                .withApiVersion(note.about.getApiVersion())
                .withKind(note.about.getKind())
                .withName(meta.getName())
                .withNamespace(meta.getNamespace())
                .withUid(meta.getUid())
                .withFieldPath(note.fieldPath)
                .endInvolvedObject()
                .withType(note.type)
                .withReason(note.reason)
                .withMessage(note.message)
                .withCount(1)
                .withFirstTimestamp(note.time())
                .withLastTimestamp(note.time())
                .withNewSource(component, node)
                .withReportingComponent(component)
                .withReportingInstance(instance)
                .build();
    }

    /** Stops the writer; queued Events are not written. */
    @Override
    public void close() {
        writer.interrupt();
    }

    private record Note(HasMetadata about, @Nullable String fieldPath, String type, String reason, String message,
            Instant at, @Nullable String key) {
        /** Name of the Event: the same for the same reason and message about the same object. */
        String name() {
            var meta = about.getMetadata();
            var prefix = meta.getName().length() > 180 ? meta.getName().substring(0, 180) : meta.getName();
            return prefix + "." + (key != null
                    ? key
                    : Integer.toHexString(
                            (meta.getUid() + Objects.toString(fieldPath, "") + type + reason + message).hashCode()));
        }

        /** Events about objects without a namespace go to the default one. */
        String namespace() {
            return Objects.requireNonNullElse(about.getMetadata().getNamespace(), "default");
        }

        String time() {
            return at.truncatedTo(ChronoUnit.SECONDS).toString();
        }
    }
}
