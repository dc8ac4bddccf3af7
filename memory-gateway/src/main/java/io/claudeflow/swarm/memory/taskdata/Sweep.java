package io.claudeflow.swarm.memory.taskdata;

import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Deletes tasks' data. Artifacts, logs, long results, conversations and the texts of items go soon after their last task. When room is
 * needed, the readings of documents go too, because they only save time. Then go the uploads that nobody needs, the oldest conversations, recognitions
 * and texts of items, and the oldest logs. Nothing else of a task that exists is ever deleted.
 */
public final class Sweep implements Room.Reclaimer {
    /** The entries of existing tasks that one round examines for each kind. The next round continues after them. */
    private static final long ROUND_ENTRIES = 20_000;
    /** The most bytes that are freed beyond the need, so that the next writes need no sweep of their own. */
    private static final long MAX_SPARE_BYTES = 16L << 20;
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final EntryStore store;
    private final TaskEntries entries;
    private final TaskDirectory tasks;
    private final FileKind artifacts;
    private final Results results;
    private final Logs logs;
    private final ItemTexts texts;
    private final Recognitions recognitions;
    private final Map<DataKind, String> cursors = new HashMap<>();
    private Future<?> round = Future.succeededFuture();

    public Sweep(EntryStore store, TaskEntries entries, TaskDirectory tasks, FileKind artifacts, Results results,
            Logs logs, ItemTexts texts, Recognitions recognitions) {
        this.store = store;
        this.entries = entries;
        this.tasks = tasks;
        this.artifacts = artifacts;
        this.results = results;
        this.logs = logs;
        this.texts = texts;
        this.recognitions = recognitions;
    }

    /** Runs a periodic round, or joins the one that is under way. */
    public Future<?> round() {
        if (round.isComplete()) {
            // A bucket that refuses deletions must not keep the other kinds from being swept.
            round = Future.join(artifacts.dropAbandoned().compose(_ -> resume(artifacts)),
                    resume(results), resume(results.conversations()),
                    resume(logs).compose(_ -> store.exactUsage()).compose(this::relieve));
        }
        return round;
    }

    /** Spare uploads and the conversations and texts of items go from three quarters of the limit on, so that they never cause the warning at 80 %. */
    private Future<?> relieve(MemoryReply.Usage usage) {
        long wanted = usage.taskLimitBytes() / 4;
        if (usage.taskRoomBytes() >= wanted) {
            return Future.succeededFuture();
        }
        return free(usage, wanted,
                List.of(texts::evictReadings, this::evictUploads, results::evictItemConversations, recognitions::evict,
                        texts::evict))
                .compose(after -> reclaim(after, 0));
    }

    @Override
    public Future<MemoryReply.Usage> reclaim(MemoryReply.Usage usage, long bytes) {
        return free(usage, bytes, List.of(_ -> artifacts.dropAbandoned(), wanted -> dropDeleted(artifacts, wanted),
                wanted -> dropDeleted(logs, wanted), wanted -> dropDeleted(results, wanted), texts::evictReadings,
                this::evictUploads,
                results::evictItemConversations, recognitions::evict,
                texts::evict,
                logs::evict));
    }

    /** Tries to free so many bytes in the folder for the files of tasks, and completes with the freed bytes. */
    public Future<Long> freeFiles(long bytes) {
        return artifacts.dropAbandoned()
                .compose(freed -> freed >= bytes
                        ? Future.succeededFuture(freed)
                        : dropDeleted(artifacts, bytes - freed).map(more -> freed + more))
                .compose(freed -> freed >= bytes
                        ? Future.succeededFuture(freed)
                        : artifacts.evictUploads(bytes - freed, true).map(more -> freed + more));
    }

    private Future<Long> evictUploads(long bytes) {
        return artifacts.evictUploads(bytes, false);
    }

    /**
     * Tries the deletions in turn until there is room. Each gets the bytes that it should free. The failure of one counts only if the others
     * do not free enough.
     */
    private Future<MemoryReply.Usage> free(MemoryReply.Usage usage, long bytes,
            List<Function<Long, Future<Long>>> deletions) {
        if (bytes <= usage.taskRoomBytes() || deletions.isEmpty()) {
            return Future.succeededFuture(usage);
        }
        long spare = Math.min(MAX_SPARE_BYTES, usage.capacityBytes() / 20);
        var deletion = deletions.getFirst().apply(bytes - usage.taskRoomBytes() + spare);
        return deletion.transform(_ -> store.compact())
                .compose(_ -> store.exactUsage())
                .compose(after -> free(after, bytes, deletions.subList(1, deletions.size())))
                .compose(after -> bytes <= after.taskRoomBytes() ? Future.succeededFuture(after) : deletion.map(after));
    }

    private Future<Long> dropDeleted(DataKind kind, long bytes) {
        var pass = new Pass(kind, bytes, UNLIMITED);
        return entries.scan(kind.index(), "", pass).map(_ -> pass.freed);
    }

    private Future<Long> resume(DataKind kind) {
        var pass = new Pass(kind, UNLIMITED, ROUND_ENTRIES);
        return entries.scan(kind.index(), cursors.getOrDefault(kind, ""), pass)
                .onSuccess(cursor -> cursors.put(kind, cursor))
                .map(_ -> pass.freed);
    }

    /** Drops the data of deleted tasks, with one question for each page, until it has freed or examined enough. */
    private final class Pass implements TaskEntries.Visitor {
        private final DataKind kind;
        private final long wantedBytes;
        private final long maxKept;
        private long freed;
        private long kept;

        Pass(DataKind kind, long wantedBytes, long maxKept) {
            this.kind = kind;
            this.wantedBytes = wantedBytes;
            this.maxKept = maxKept;
        }

        @Override
        public Future<Boolean> visit(List<Listed> page) {
            var uids = page.stream()
                    .map(kind::taskUid)
                    .filter(uid -> !uid.equals(Results.UNKNOWN_TASK))
                    .collect(Collectors.toSet());
            return tasks.deleted(uids).compose(deleted -> {
                var left = page.stream().filter(indexed -> deleted.contains(kind.taskUid(indexed))).toList();
                kept += page.size() - left.size();
                return kind.drop(left);
            }).map(bytes -> {
                freed += bytes;
                return freed < wantedBytes && kept < maxKept;
            });
        }
    }
}
