package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.OperatorException;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSourceStartPriority;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Shares one controller's primary resources with the other controllers of the same operator, so that each kind is watched once. The
 * controller of the kind registers {@link #source}; the others register {@link #triggering}, which also makes them wait until the cache is
 * synced.
 *
 * @param <T> the kind that the owning controller reconciles
 */
public final class PrimaryResourceCache<T extends HasMetadata> {

    private final Class<T> kind;
    private final Function<T, Object> matter;
    private final CompletableFuture<IndexerResourceCache<T>> synced = new CompletableFuture<>();
    private final List<Consumer<T>> listeners = new CopyOnWriteArrayList<>();

    /**
     * @param matter the part of a resource that other controllers depend on, besides generation and deletion; they are not triggered by
     * other changes
     */
    public PrimaryResourceCache(Class<T> kind, Function<T, Object> matter) {
        this.kind = kind;
        this.matter = matter;
    }

    private boolean matters(T before, T now) {
        return !Objects.equals(before.getMetadata().getUid(), now.getMetadata().getUid())
                || !Objects.equals(before.getMetadata().getGeneration(), now.getMetadata().getGeneration())
                || before.isMarkedForDeletion() != now.isMarkedForDeletion()
                || !matter.apply(before).equals(matter.apply(now));
    }

    /** Tells the listener of each change that matters, on the informer's thread. */
    public void listen(Consumer<T> listener) {
        listeners.add(listener);
    }

    /** Event source for the controller of this kind. */
    public EventSource<T, T> source(EventSourceContext<T> context) {
        return new Source(context.getPrimaryCache());
    }

    /** Event source for another controller: each change of a {@code T} reconciles the resources that {@code related} returns. */
    public <P extends HasMetadata> EventSource<T, P> triggering(Function<T, Set<ResourceID>> related) {
        return new Triggering<>(related);
    }

    /**
     * All resources of a namespace in the cache. Only after start.
     *
     * <p>It does not use the informer's index of namespaces, because a resource is missing there for a moment whenever it is updated.
     */
    public List<T> list(String namespace) {
        return cache().list(namespace).toList();
    }

    /** All resources in the cache. Only after start. */
    public List<T> list() {
        return cache().list().toList();
    }

    public Optional<T> get(String namespace, String name) {
        return cache().get(new ResourceID(name, namespace));
    }

    public long size() {
        return cache().keys().count();
    }

    /** Whether the first list is complete. */
    public boolean complete() {
        return synced.isDone();
    }

    private IndexerResourceCache<T> cache() {
        return synced.join();
    }

    private final class Source extends AbstractEventSource<T, T> implements ResourceEventAware<T> {
        private final IndexerResourceCache<T> cache;

        Source(IndexerResourceCache<T> cache) {
            super(kind, "view-of-" + kind.getSimpleName());
            this.cache = cache;
            setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
        }

        /** JOSDK calls this after the primary informer has its first list. */
        @Override
        public void start() {
            super.start();
            synced.complete(cache);
        }

        @Override
        public Set<T> getSecondaryResources(T primary) {
            return Set.of();
        }

        @Override
        public void onResourceCreated(T resource) {
            tell(resource);
        }

        @Override
        public void onResourceUpdated(T resource, T before) {
            if (matters(before, resource)) {
                tell(resource);
            }
        }

        @Override
        public void onResourceDeleted(T resource) {
            // The SDK holds the last state of a deleted object until it has been reconciled.
            tell(TaskOutlines.reduce(resource));
        }

        private void tell(T resource) {
            listeners.forEach(listener -> listener.accept(resource));
        }
    }

    private final class Triggering<P extends HasMetadata> extends AbstractEventSource<T, P> {
        private final Function<T, Set<ResourceID>> related;

        Triggering(Function<T, Set<ResourceID>> related) {
            super(kind, "triggered-by-" + kind.getSimpleName());
            this.related = related;
        }

        @Override
        public void start() {
            super.start();
            try {
                synced.get(Controllers.CACHE_SYNC.toSeconds(), TimeUnit.SECONDS);
            } catch (TimeoutException | ExecutionException e) {
                throw new OperatorException(
                        "no list of " + kind.getSimpleName() + " in " + Controllers.CACHE_SYNC.toSeconds() + " s", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new OperatorException(e);
            }
            listeners.add(resource -> related.apply(resource)
                    .forEach(id -> getEventHandler().handleEvent(new Event(id))));
        }

        @Override
        public Set<T> getSecondaryResources(P primary) {
            return Set.of();
        }
    }
}
