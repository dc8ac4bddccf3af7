package io.claudeflow.swarm.memory.artifact;

import static io.claudeflow.swarm.kit.error.SwarmException.hasCode;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.WRITER;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.vertx.core.Future;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Puts the folder's files into backups. A backup has each as an entry with its content, as if the swarm had no folder, so any swarm can
 * restore it. Used on the memory's context.
 *
 * @param room null: the swarm has no folder
 */
public record SavedFiles(@Nullable FolderRoom room) {
    private static boolean isPart(Listed listed) {
        return listed.id().namespace().equals(Artifacts.NAMESPACE) && listed.id().key().startsWith(Parts.PREFIX)
                && listed.stored().entry().owner().equals(WRITER.account());
    }

    /** The bytes that an entry takes in a backup. */
    public long size(Listed listed) {
        return listed.stored().size() + (isPart(listed) && Parts.inFolder(listed) ? Parts.length(listed) : 0);
    }

    /** The entry for a backup; empty if its file has been deleted meanwhile. */
    public Future<Optional<Entry>> saved(Listed read) {
        var entry = read.stored().entry();
        if (!isPart(read) || !Parts.inFolder(read)) {
            return Future.succeededFuture(Optional.of(entry));
        }
        return room == null
                ? Future.failedFuture(Parts.withoutFolder())
                : room.folder()
                        .get(Parts.name(read))
                        .map(content -> Optional.of(with(entry, String.valueOf(content.length), content)))
                        .recover(cause -> hasCode(cause, ErrorCode.NOT_FOUND)
                                ? Future.succeededFuture(Optional.empty())
                                : Future.failedFuture(cause));
    }

    /** Restores an entry unless the memory has it. A compressed part goes into the memory, from where {@link FolderMaintenance} moves it. */
    public Future<?> restore(EntryStore store, EntryId id, Entry entry) {
        var folder = room;
        var part = new Listed(id, new Stored(entry, EntryStore.NONE, 0));
        if (folder == null || !isPart(part) || !Parts.inMemory(part) || entry.value().encoding() != null) {
            return store.write(id, entry, EntryStore.NONE);
        }
        var content = entry.value().bytes();
        return store.read(id)
                .compose(known -> known.isPresent()
                        ? Future.succeededFuture()
                        : folder.put(Parts.name(part), content, false)
                                .compose(
                                        _ -> store.write(id, with(entry, Parts.IN_FOLDER + content.length, new byte[0]),
                                                EntryStore.NONE)));
    }

    private static Entry with(Entry entry, String type, byte[] content) {
        var labels = entry.labels();
        return new Entry(new Value(entry.value().contentType(), content),
                new Labels(type, labels.tags(), labels.sharedWith(), labels.priority()), entry.owner(), entry.created(),
                entry.updated(), entry.expires());
    }
}
