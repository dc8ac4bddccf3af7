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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
    private final boolean indexed;
    /** Both are empty unless {@link #indexed}. They follow the events, so they lag behind the cache until a change has been announced. */
    private final Set<ResourceID> ids = ConcurrentHashMap.newKeySet();
    private final Map<String, Set<String>> namesByNamespace = new ConcurrentHashMap<>();

    /**
     * A cache for an operator that watches one namespace.
     *
     * @param matter the part of a resource that other controllers depend on, besides generation and deletion; they are not triggered by
     * other changes
     */
    public PrimaryResourceCache(Class<T> kind, Function<T, Object> matter) {
        this(kind, matter, false);
    }

    private PrimaryResourceCache(Class<T> kind, Function<T, Object> matter, boolean indexed) {
        this.kind = kind;
        this.matter = matter;
        this.indexed = indexed;
    }

    /** A cache in which listing one namespace, or counting, takes no longer because others have resources. */
    public static <T extends HasMetadata> PrimaryResourceCache<T> ofManyNamespaces(Class<T> kind,
            Function<T, Object> matter) {
        return new PrimaryResourceCache<>(kind, matter, true);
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
        var cache = cache();
        return indexed
                ? namesByNamespace.getOrDefault(namespace, Set.of())
                        .stream()
                        .flatMap(name -> get(namespace, name).stream())
                        .toList()
                : cache.list(namespace).toList();
    }

    public Optional<T> get(String namespace, String name) {
        return cache().get(new ResourceID(name, namespace));
    }

    public long size() {
        return indexed ? ids.size() : cache().keys().count();
    }

    /** Whether the first list is complete. */
    public boolean complete() {
        return synced.isDone();
    }

    private IndexerResourceCache<T> cache() {
        return synced.join();
    }

    /** Makes the index say what the cache has now, which may be newer than the event. */
    private void index(ResourceID id, IndexerResourceCache<T> cache) {
        if (!indexed) {
            return;
        }
        namesByNamespace.compute(id.getNamespace().orElse(""), (_, known) -> {
            var names = known == null ? ConcurrentHashMap.<String>newKeySet() : known;
            if (cache.get(id).isPresent()) {
                ids.add(id);
                names.add(id.getName());
            } else {
                ids.remove(id);
                names.remove(id.getName());
            }
            return names.isEmpty() ? null : names;
        });
    }

    private final class Source extends AbstractEventSource<T, T> implements ResourceEventAware<T> {
        private final IndexerResourceCache<T> cache;

        Source(IndexerResourceCache<T> cache) {
            super(kind, "view-of-" + kind.getSimpleName());
            this.cache = cache;
            setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
        }

        /** JOSDK calls this after the primary informer has its first list, whose events may still be on their way. */
        @Override
        public void start() {
            super.start();
            if (indexed) {
                cache.keys().forEach(id -> index(id, cache));
            }
            synced.complete(cache);
        }

        @Override
        public Set<T> getSecondaryResources(T primary) {
            return Set.of();
        }

        @Override
        public void onResourceCreated(T resource) {
            index(ResourceID.fromResource(resource), cache);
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
            index(ResourceID.fromResource(resource), cache);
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
