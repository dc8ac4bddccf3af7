package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Event source for reconciliations that are triggered by something other than the API server. Any thread.
 *
 * @param <P> the kind that is reconciled
 */
public final class ReconcileTriggers<P extends HasMetadata> extends AbstractEventSource<Void, P> {
    private volatile @Nullable IndexerResourceCache<P> primaries;

    public ReconcileTriggers(String name) {
        super(Void.class, name);
    }

    /** Returns this, for the kind's controller to register. */
    public ReconcileTriggers<P> source(EventSourceContext<P> context) {
        primaries = context.getPrimaryCache();
        return this;
    }

    /** Triggers one resource; does nothing if there is none of that name. */
    public void one(String namespace, String name) {
        if (isRunning()) {
            getEventHandler().handleEvent(new Event(new ResourceID(name, namespace)));
        }
    }

    /** Triggers every resource in the cache. */
    public void all() {
        var cache = primaries;
        if (isRunning() && cache != null) {
            cache.keys().toList().forEach(id -> getEventHandler().handleEvent(new Event(id)));
        }
    }

    @Override
    public Set<Void> getSecondaryResources(P primary) {
        return Set.of();
    }
}
