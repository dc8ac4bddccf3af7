package io.claudeflow.swarm.local.api.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.local.api.json.KubeJson;
import io.claudeflow.swarm.local.api.json.Meta;
import io.claudeflow.swarm.local.api.resource.GroupResource;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of all objects, with revisions. Writes take effect in memory at once. All writes of one event-loop tick are sent to the journal
 * together; watches are notified and requests are answered when they are durable ({@link #settled}). If the journal fails, the writes are
 * undone in memory.
 *
 * <p>Confined to one context. Objects in the store must not be modified.
 */
public final class Store {
    private static final Logger LOG = LoggerFactory.getLogger(Store.class);

    private final Context context;
    private final Journal journal;
    private final Map<GroupResource, TreeMap<String, ObjectNode>> objects = new HashMap<>();
    private final List<Consumer<Change>> watchers = new ArrayList<>();
    private final List<Consumer<Throwable>> undoListeners = new ArrayList<>();
    private final ChangeLog log;
    private final CompactTrees trees = new CompactTrees();
    private Batch open = new Batch();
    private @Nullable Batch inFlight;
    private long revision;

    private Store(Context context, Journal journal, Journal.Content content) {
        this.context = context;
        this.journal = journal;
        // Revision 1 is the empty store, as in etcd.
        this.revision = Math.max(1, content.revision());
        this.log = new ChangeLog(this.revision);
        content.objects().forEach((key, object) -> of(key.resource()).put(path(key), object));
    }

    /** Creates a store with the content of its journal. */
    public static Store open(Context context, Journal journal, Journal.Content content) {
        return new Store(context, journal, content);
    }

    private TreeMap<String, ObjectNode> of(GroupResource resource) {
        return objects.computeIfAbsent(resource, _ -> new TreeMap<>());
    }

    private static String path(ObjectKey key) {
        return key.namespace() + "/" + key.name();
    }

    /** An object with all its texts in the heap. */
    public Optional<ObjectNode> get(ObjectKey key) {
        return Optional.ofNullable(of(key.resource()).get(path(key)))
                .map(stored -> LongText.occursIn(stored) ? stored.deepCopy() : stored);
    }

    /** All objects of a resource, ordered by namespace and name; an empty namespace selects all namespaces. Long texts are read on use. */
    public List<ObjectNode> list(GroupResource resource, String namespace) {
        var all = of(resource);
        return List.copyOf(
                namespace.isEmpty() ? all.values() : all.subMap(namespace + "/", namespace + "0").values());
    }

    /** The objects after a position in the order of {@link #list}. */
    public List<ObjectNode> listAfter(GroupResource resource, String namespace, String place) {
        var tail = of(resource).tailMap(place, false);
        return List.copyOf(namespace.isEmpty() ? tail.values() : tail.headMap(namespace + "0").values());
    }

    /** An object's position in the order of {@link #list}. */
    public static String place(ObjectNode object) {
        return Meta.namespace(object) + "/" + Meta.name(object);
    }

    public long revision() {
        return revision;
    }

    /** Stores a new state with the next revision. The caller must not modify the object afterwards. */
    public ObjectNode put(GroupResource resource, ObjectNode object) {
        var key = ObjectKey.of(resource, object);
        Meta.of(object).put("resourceVersion", String.valueOf(++revision));
        var before = of(resource).get(path(key));
        var stored = trees.of(key, object, before);
        of(resource).put(path(key), stored);
        changed(new Change(revision, before == null ? Change.Type.ADDED : Change.Type.MODIFIED, key, stored, before));
        return object;
    }

    /** Removes an object; returns its last state, with the revision of the deletion. */
    public ObjectNode remove(GroupResource resource, ObjectNode object) {
        var key = ObjectKey.of(resource, object);
        var before = of(resource).remove(path(key));
        var last = KubeJson.object();
        var stored = trees.of(key, object, before);
        last.setAll(stored);
        last.putObject("metadata")
                .<ObjectNode>setAll(Meta.of(stored))
                .put("resourceVersion", String.valueOf(++revision));
        changed(new Change(revision, Change.Type.DELETED, key, last, before));
        return last;
    }

    private void changed(Change change) {
        open.changes.add(change);
        if (inFlight == null && open.changes.size() == 1) {
            context.runOnContext(_ -> flush());
        }
    }

    /** Sends all pending changes to the journal; changes made meanwhile are sent with the next batch. */
    private void flush() {
        var batch = open;
        open = new Batch();
        inFlight = batch;
        journal.append(batch.changes, this::snapshot).onComplete(done -> {
            inFlight = null;
            if (done.succeeded()) {
                batch.changes.forEach(this::publish);
                batch.promise.complete();
            } else {
                undo(batch, done.cause());
            }
            if (!open.changes.isEmpty()) {
                flush();
            }
        });
    }

    private void publish(Change change) {
        log.add(change);
        for (var watcher : List.copyOf(watchers)) {
            try {
                watcher.accept(change);
            } catch (RuntimeException e) {
                // An error in one watcher must not affect the writer or other watchers.
                LOG.atError().addKeyValue("object", change.key()).setCause(e).log("a watcher failed");
            }
        }
    }

    private void undo(Batch batch, Throwable cause) {
        var later = open;
        open = new Batch();
        var undone = new ArrayList<>(batch.changes);
        undone.addAll(later.changes);
        for (var change : undone.reversed()) {
            if (change.before() == null) {
                of(change.key().resource()).remove(path(change.key()));
            } else {
                of(change.key().resource()).put(path(change.key()), change.before());
            }
        }
        // Revisions are not reused, because clients may have seen the undone ones.
        log.forgetUpTo(revision);
        batch.promise.fail(cause);
        later.promise.fail(cause);
        List.copyOf(undoListeners).forEach(l -> l.accept(cause));
    }

    /** Completes when everything that is in memory now is durable and published; fails when the journal could not store it. */
    public Future<Void> settled() {
        if (!open.changes.isEmpty()) {
            return open.promise.future();
        }
        var batch = inFlight;
        return batch == null ? Future.succeededFuture() : batch.promise.future();
    }

    private Journal.Content snapshot() {
        var all = new HashMap<ObjectKey, ObjectNode>();
        objects.forEach((resource, map) -> map.values().forEach(o -> all.put(ObjectKey.of(resource, o), o)));
        return new Journal.Content(revision, all);
    }

    /** The published changes that are still available. */
    public ChangeLog log() {
        return log;
    }

    /** Calls the watcher for each new change, on the store's context, until the registration ends. */
    public Registration watch(Consumer<Change> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    /** A registered watcher; has to be ended on the store's context. */
    @FunctionalInterface
    public interface Registration {
        void end();
    }

    /** Calls the listener whenever writes were undone. */
    public void onUndo(Consumer<Throwable> listener) {
        undoListeners.add(listener);
    }

    /** Changes that are sent to the journal together. */
    private static final class Batch {
        private final List<Change> changes = new ArrayList<>();
        private final Promise<Void> promise = Promise.promise();
    }
}
