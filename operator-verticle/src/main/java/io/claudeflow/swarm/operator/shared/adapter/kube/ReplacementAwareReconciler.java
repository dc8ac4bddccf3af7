package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DefaultContext;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceDeleteEvent;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a reconciler see both the deletion of an object and the new object that takes its name, as after {@code kubectl replace --force}.
 * Any thread.
 *
 * <p>The SDK keeps its events by name, not by UID. If the new object appears before the deletion has been reconciled, the SDK presents it as
 * the deleted one, and then discards all events of that name. It also forgets a deletion whose reconciliation fails while another event
 * arrives. So this class keeps the deletions itself.
 *
 * @param <P> the kind
 */
final class ReplacementAwareReconciler<P extends HasMetadata> implements Reconciler<P> {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacementAwareReconciler.class);

    private final Reconciler<P> delegate;
    /** The objects whose deletion the delegate has not reconciled yet, the oldest first. No list is empty. */
    private final Map<ResourceID, List<P>> deletions = new ConcurrentHashMap<>();
    private @Nullable Controller<P> controller;

    ReplacementAwareReconciler(Reconciler<P> delegate) {
        this.delegate = delegate;
    }

    /** Has to be called before the controller starts. */
    void registeredAs(Controller<P> registered) {
        controller = registered;
    }

    @Override
    public List<EventSource<?, P>> prepareEventSources(EventSourceContext<P> context) {
        var sources = new ArrayList<>(delegate.prepareEventSources(context));
        sources.add(new DeletionListener());
        return sources;
    }

    @Override
    public UpdateControl<P> reconcile(P resource, Context<P> context) throws Exception {
        var id = ResourceID.fromResource(resource);
        boolean exists = !context.isPrimaryResourceDeleted();
        for (var deleted : deletions.getOrDefault(id, List.of())) {
            // If the object itself was deleted after this reconciliation began, another reconciliation follows.
            if (!exists || !sameUid(deleted, resource)) {
                reconcileDeletion(id, deleted);
            }
        }
        return exists ? delegate.reconcile(resource, context) : UpdateControl.noUpdate();
    }

    /** A failure does not hold up the new object. */
    private void reconcileDeletion(ResourceID id, P deleted) throws Exception {
        try {
            delegate.reconcile(deleted, new DefaultContext<>(null, controller(), deleted, true, false));
            deletions.computeIfPresent(id, (_, all) -> {
                var left = all.stream().filter(other -> !sameUid(other, deleted)).toList();
                return left.isEmpty() ? null : left;
            });
        } catch (RuntimeException e) {
            LOG.atWarn()
                    .addKeyValue("kind", deleted.getKind())
                    .addKeyValue("object", Cache.metaNamespaceKeyFunc(deleted))
                    .addKeyValue("cause", e.toString())
                    .log("the cleanup after a deletion has failed; trying again");
        }
    }

    /** Queues a reconciliation if an object has this name. Has to be called whenever the SDK has discarded the events of a name. */
    void queueIfPresent(ResourceID id) {
        eventOfPresent(id).ifPresent(controller().getEventProcessor()::handleEvent);
    }

    /** Queues a reconciliation for each name that has deletions left. Has to be called regularly. */
    void retryDeletions() {
        deletions.forEach((id, deleted) -> controller().getEventProcessor()
                .handleEvent(eventOfPresent(id).orElseGet(
                        () -> new ResourceDeleteEvent(ResourceAction.DELETED, id, deleted.getLast(), false))));
    }

    private Optional<ResourceEvent> eventOfPresent(ResourceID id) {
        var cache = controller().eventSourceContext().getPrimaryCache();
        return cache.get(id).map(present -> new ResourceEvent(ResourceAction.ADDED, id, present));
    }

    private Controller<P> controller() {
        return Objects.requireNonNull(controller);
    }

    private static boolean sameUid(HasMetadata one, HasMetadata other) {
        return one.getMetadata().getUid().equals(other.getMetadata().getUid());
    }

    /** The SDK calls it before it queues the event. */
    private final class DeletionListener extends AbstractEventSource<Void, P> implements ResourceEventAware<P> {
        DeletionListener() {
            super(Void.class, "deletions");
        }

        @Override
        public void onResourceDeleted(P resource) {
            deletions.merge(ResourceID.fromResource(resource), List.of(resource),
                    (earlier, added) -> Stream.concat(earlier.stream(), added.stream()).toList());
        }

        /** An informer that lists again after a lost watch reports a replacement as an update. */
        @Override
        public void onResourceUpdated(P resource, P before) {
            if (!sameUid(resource, before)) {
                onResourceDeleted(before);
            }
        }

        @Override
        public Set<Void> getSecondaryResources(P primary) {
            return Set.of();
        }
    }
}
