package io.claudeflow.swarm.memory.taskdata;

import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Stores the recognised texts of pictures. They lie among the kept results, so they last as long and are erased with them, but they go first when
 * room is needed. A script has the token of its agent, so a recognition is never replaced, and no agent can list them or read one without its key.
 */
public final class Recognitions {
    private static final String PREFIX = "recognized.pictures/";
    private static final Labels LABELS = new Labels("recognition", List.of(), TaskEntries.NO_AGENT, 0, true, false);

    private final TaskEntries entries;
    private final Results results;
    private final Room room;

    public Recognitions(TaskEntries entries, Results results, Room room) {
        this.entries = entries;
        this.results = results;
        this.room = room;
    }

    /** Stores the JSON of a recognition, unless the key has one. Fails with MemoryFull. */
    public Future<Void> put(String key, byte[] json) {
        var now = entries.now();
        var wanted = Entry.first(new Value("application/json", json), LABELS, TaskEntries.ACCOUNT, now,
                now.plus(Results.REUSE_RETENTION));
        return room
                .writeExpendable(json.length, () -> entries.update(id(key), before -> before == null ? wanted : before))
                .mapEmpty();
    }

    /** Reads a recognition, and renews its expiry. Empty: no recognition has the key. */
    public Future<Optional<byte[]>> read(String key) {
        var id = id(key);
        return entries.read(id).compose(found -> {
            var kept = found.filter(Recognitions::isRecognition);
            var json = kept.map(entry -> entry.value().bytes());
            return kept.filter(results::needsRenewal).isPresent()
                    ? results.renewForReuse(id).otherwise(false).map(json)
                    : Future.succeededFuture(json);
        });
    }

    /** Deletes the oldest recognitions until so many bytes are freed, or none is left. Completes with the freed bytes. */
    Future<Long> evict(long bytes) {
        return entries.deleteOldest(new TaskEntries.Range(ItemSettings.REUSE_NAMESPACE, PREFIX, TaskEntries.ACCOUNT),
                listed -> isRecognition(listed.stored().entry()), bytes);
    }

    /** A user may keep results under a name that equals the prefix. */
    private static boolean isRecognition(Entry entry) {
        return entry.labels().type().equals(LABELS.type());
    }

    private static EntryId id(String key) {
        return new EntryId(ItemSettings.REUSE_NAMESPACE, PREFIX + key);
    }
}
