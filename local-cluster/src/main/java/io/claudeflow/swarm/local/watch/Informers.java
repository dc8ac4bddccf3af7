package io.claudeflow.swarm.local.watch;

import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One informer per kind, over all namespaces, started together. They reconnect without limit when the API server is unavailable. Register
 * handlers before {@link #start}; not thread-safe until then.
 */
public final class Informers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Informers.class);

    private final KubernetesClient client;
    private final Map<Class<?>, SharedIndexInformer<?>> informers = new LinkedHashMap<>();

    public Informers(KubernetesClient client) {
        this.client = client;
    }

    /** The informer of a kind, created on the first call. */
    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> SharedIndexInformer<T> of(Class<T> type) {
        return (SharedIndexInformer<T>) informers.computeIfAbsent(type,
                _ -> persistent(
                        client.resources(type).inAnyNamespace().withLimit(KubernetesClients.PAGE).runnableInformer(0)));
    }

    /** Calls the listener when an object of that kind is added, changed or deleted. */
    public <T extends HasMetadata> void onChange(Class<T> type, Consumer<T> listener) {
        of(type).addEventHandler(new Changes<>(listener));
    }

    /** Like {@link #onChange(Class, Consumer)}, but without the changes that leave the given part of an object as it was. */
    public <T extends HasMetadata> void onChange(Class<T> type, Function<T, Object> part, Consumer<T> listener) {
        of(type).addEventHandler(new Changes<>(listener, part));
    }

    /** An informer that reconnects without limit. */
    public static <T> SharedIndexInformer<T> persistent(SharedIndexInformer<T> informer) {
        return informer.exceptionHandler((_, cause) -> {
            LOG.atDebug()
                    .addKeyValue("kind", informer.getApiTypeClass().getSimpleName())
                    .setCause(cause)
                    .log("watch broke, trying again");
            return true;
        });
    }

    /** Starts all informers and returns at once. */
    public void start() {
        try {
            // Opens a connection first, so that all lists and watches become its streams; otherwise each would open its own.
            var _ = client.raw("/version");
        } catch (KubernetesClientException e) {
            LOG.atDebug().setCause(e).log("API server does not answer yet");
        }
        for (var informer : informers.values()) {
            var _ = informer.start();
        }
    }

    @Override
    public void close() {
        informers.values().forEach(SharedIndexInformer::stop);
    }
}
