package io.claudeflow.swarm.memory.port;

import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;

/** A layer in front of another store. A subclass reads and changes entries, and all other calls are passed on to that store. */
public abstract class ForwardingStore implements EntryStore {
    protected final EntryStore store;

    protected ForwardingStore(EntryStore store) {
        this.store = store;
    }

    @Override
    public Future<Void> start() {
        return store.start();
    }

    @Override
    public Future<Void> stop() {
        return store.stop();
    }

    @Override
    public boolean connected() {
        return store.connected();
    }

    @Override
    public Future<Void> probe() {
        return store.probe();
    }

    @Override
    public Future<MemoryReply.Usage> usage() {
        return store.usage();
    }

    @Override
    public Future<MemoryReply.Usage> exactUsage() {
        return store.exactUsage();
    }

    @Override
    public Future<Void> shrinkFiles() {
        return store.shrinkFiles();
    }

    @Override
    public Future<Void> compact() {
        return store.compact();
    }

    @Override
    public Future<List<Listed>> list(String namespace, String prefix, String after, int most) {
        return store.list(namespace, prefix, after, most);
    }

    @Override
    public Future<String> namespaceAfter(String namespace) {
        return store.namespaceAfter(namespace);
    }

    @Override
    public void follow(Changes changes) {
        store.follow(changes);
    }

    @Override
    public boolean tracksUnreported() {
        return store.tracksUnreported();
    }

    @Override
    public Future<Predicate<EntryId>> unreported() {
        return store.unreported();
    }
}
