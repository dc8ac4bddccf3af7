package io.claudeflow.swarm.memory.adapter.encoding;

import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.ForwardingStore;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compresses and encrypts values, as their entries require, before it writes them to another store. An entry that was tampered with is
 * returned with an unreadable value, so that it can still be deleted. Used on one Vert.x context.
 */
public final class EncodedStore extends ForwardingStore {
    private final ValueCodec codec;

    /** @param compressed whether values are compressed by default */
    public EncodedStore(EntryStore store, Keyring keys, boolean compressed, EncodingMetrics meters) {
        super(store);
        this.codec = new ValueCodec(keys, compressed, meters);
    }

    @Override
    public Future<Void> stop() {
        return store.stop().onComplete(_ -> codec.close());
    }

    @Override
    public Future<Optional<Stored>> read(EntryId id) {
        return store.read(id)
                .map(found -> found.map(kept -> new Stored(codec.decode(id, kept.entry()), kept.version(),
                        kept.size())));
    }

    @Override
    public Future<Optional<List<Stored>>> change(List<Step> steps) {
        var encoded = new ArrayList<Step>(steps.size());
        steps.forEach(step -> encoded.add(encoded(step)));
        return store.change(encoded)
                .map(written -> written.map(kept -> asTheyCame(steps, kept)));
    }

    private Step encoded(Step step) {
        return step.entry() == null
                ? step
                : new Step(step.id(), codec.encode(step.id(), step.entry()), step.expected());
    }

    private static List<Stored> asTheyCame(List<Step> steps, List<Stored> kept) {
        var written = new ArrayList<Stored>(kept.size());
        for (var step : steps) {
            if (step.entry() != null) {
                var its = kept.get(written.size());
                written.add(new Stored(step.entry(), its.version(), its.size()));
            }
        }
        return written;
    }
}
