package io.claudeflow.swarm.memory.adapter.walk;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.codec.EntryCodec;
import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.artifact.SavedFiles;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.store.DeclaredEntries;
import io.claudeflow.swarm.memory.taskdata.Logs;
import io.claudeflow.swarm.memory.taskdata.Results;
import io.claudeflow.swarm.mesh.backup.PartServer;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.vertx.core.Future;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The entries of the memory as a part of backups. A page is a series of entries, each with its name, its length and the bytes of
 * {@link EntryCodec}, which fit every backend. Cursors are names of entries, so any gateway can read the next page. Used on the store's
 * context.
 */
public final class EntryPages implements PartServer.Pages {
    private static final int LISTED = 500;
    /** What the swarm stores by itself when it runs a task. */
    private static final Set<String> INCIDENTAL = Set.of(Artifacts.NAMESPACE, Logs.NAMESPACE, Results.OWNERS,
            TaskData.CONVERSATIONS, StoredText.NAMESPACE);

    private final EntryStore backend;
    private final SavedFiles files;
    private final InstantSource clock;

    /** @param backend below compression and encryption, so that encrypted values stay encrypted */
    public EntryPages(EntryStore backend, SavedFiles files, InstantSource clock) {
        this.files = files;
        this.backend = backend;
        this.clock = clock;
    }

    @Override
    public Future<PartTransfer.Page> read(String cursor) {
        if (cursor.isEmpty()) {
            return first("");
        }
        var last = EntryId.parse(cursor);
        return page(last.namespace(), last.key());
    }

    private Future<PartTransfer.Page> first(String previousNamespace) {
        return backend.namespaceAfter(previousNamespace)
                .compose(next -> next.isEmpty() ? Future.succeededFuture(PartTransfer.Page.NONE) : page(next, ""));
    }

    private Future<PartTransfer.Page> page(String namespace, String after) {
        return backend.list(namespace, "", after, LISTED).compose(listed -> {
            if (listed.isEmpty()) {
                return first(namespace);
            }
            var ids = new ArrayList<EntryId>();
            long bytes = 0;
            for (int at = 0; at < listed.size() && bytes < PartTransfer.PAGE_BYTES; at++) {
                ids.add(listed.get(at).id());
                bytes += files.size(listed.get(at));
            }
            return Future.all(ids.stream().map(this::saved).toList()).map(read -> encode(ids, read.list()));
        });
    }

    private Future<Optional<Entry>> saved(EntryId id) {
        return backend.read(id)
                .compose(found -> found.isEmpty()
                        ? Future.succeededFuture(Optional.empty())
                        : files.saved(new Listed(id, found.get())));
    }

    private PartTransfer.Page encode(List<EntryId> ids, List<Optional<Entry>> read) {
        var bytes = new ByteArrayOutputStream();
        int items = 0;
        try (var out = new DataOutputStream(bytes)) {
            for (int at = 0; at < ids.size(); at++) {
                var entry = read.get(at).orElse(null);
                // The mesh operator writes the entries of SwarmMemories again.
                if (entry != null && !entry.expired(clock.instant()) && !DeclaredEntries.has(entry)) {
                    var encoded = EntryCodec.write(entry, EntryStore.NONE);
                    out.writeUTF(ids.get(at).toString());
                    out.writeInt(encoded.length);
                    out.write(encoded);
                    items++;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new PartTransfer.Page(bytes.toByteArray(), items, ids.getLast().toString(),
                INCIDENTAL.contains(ids.getLast().namespace()) ? items : 0);
    }

    @Override
    public Future<Void> write(PartTransfer.Import page) {
        var writes = new ArrayList<Future<?>>();
        try (var in = new DataInputStream(new ByteArrayInputStream(page.bytes()))) {
            while (in.available() > 0) {
                var id = EntryId.parse(in.readUTF());
                var entry = EntryCodec.read(in.readNBytes(in.readInt())).entry();
                if (!entry.expired(clock.instant())) {
                    writes.add(files.restore(backend, id, entry));
                }
            }
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "a page of entries is truncated", e);
        }
        return Future.join(writes).mapEmpty();
    }
}
