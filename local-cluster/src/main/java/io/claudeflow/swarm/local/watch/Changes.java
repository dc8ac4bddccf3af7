package io.claudeflow.swarm.local.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.function.Consumer;
import java.util.function.Function;

/** An event handler that makes no difference between added, changed and deleted objects. */
public final class Changes<T extends HasMetadata> implements ResourceEventHandler<T> {
    private final Consumer<T> listener;
    private final Function<T, Object> part;

    public Changes(Consumer<T> listener) {
        this(listener, object -> object.getMetadata().getResourceVersion());
    }

    /** @param part what a change has to concern */
    Changes(Consumer<T> listener, Function<T, Object> part) {
        this.listener = listener;
        this.part = part;
    }

    @Override
    public void onAdd(T object) {
        listener.accept(object);
    }

    @Override
    public void onUpdate(T before, T after) {
        if (!part.apply(before).equals(part.apply(after))) {
            listener.accept(after);
        }
    }

    @Override
    public void onDelete(T object, boolean finalStateUnknown) {
        listener.accept(object);
    }
}
