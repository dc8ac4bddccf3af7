package io.claudeflow.swarm.memory.adapter.bus;

import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.artifact.FolderMaintenance;
import io.claudeflow.swarm.memory.artifact.FolderRoom;
import io.claudeflow.swarm.memory.artifact.RecordedArtifacts;
import io.claudeflow.swarm.memory.artifact.UploadEviction;
import io.claudeflow.swarm.memory.artifact.Uploads;
import io.claudeflow.swarm.memory.port.Bucket;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.taskdata.ItemTexts;
import io.claudeflow.swarm.memory.taskdata.Logs;
import io.claudeflow.swarm.memory.taskdata.Recognitions;
import io.claudeflow.swarm.memory.taskdata.Results;
import io.claudeflow.swarm.memory.taskdata.Room;
import io.claudeflow.swarm.memory.taskdata.Sweep;
import io.claudeflow.swarm.memory.taskdata.TaskEntries;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The stores of all kinds of tasks' data, which share one room and one sweep. Used on the memory's context. */
public record TaskStores(Artifacts artifacts, Uploads uploads, RecordedArtifacts recorded, Results results, Logs logs,
        ItemTexts texts, Recognitions recognitions,
        Sweep sweep, Supplier<Future<FileSpace>> space) {
    /** How much more than a write needs is moved to the folder, so that the next writes need not wait. */
    private static final long SPARE_BYTES = 32L << 20;

    /** Without a bucket and a folder, artifacts are kept in the memory. */
    public static TaskStores of(EntryStore store, Memory memory, TaskDirectory tasks, @Nullable Bucket bucket,
            @Nullable FolderRoom folder, InstantSource clock) {
        var room = new Room(store, System::nanoTime);
        var entries = new TaskEntries(store, clock);
        var artifacts = new Artifacts(memory, room, tasks, bucket, folder, clock);
        var results = new Results(entries, room);
        var logs = new Logs(entries, room);
        var texts = new ItemTexts(entries, results, room);
        var recognitions = new Recognitions(entries, results, room);
        var sweep = new Sweep(store, entries, tasks, new UploadEviction(artifacts, memory, tasks, clock), results, logs,
                texts, recognitions);
        if (folder == null) {
            room.reclaimWith(sweep);
        } else {
            // Parts that are still in the memory move before anything is deleted.
            var maintenance = new FolderMaintenance(memory, folder, clock);
            room.reclaimWith((usage, bytes) -> maintenance.move(bytes - usage.taskRoomBytes() + SPARE_BYTES)
                    .transform(_ -> store.compact())
                    .compose(_ -> store.exactUsage())
                    .compose(after -> sweep.reclaim(after, bytes)));
            folder.reclaimWith(sweep::freeFiles);
        }
        return new TaskStores(artifacts, new Uploads(artifacts, memory), new RecordedArtifacts(artifacts, tasks),
                results, logs, texts, recognitions, sweep, () -> space(store, bucket, folder));
    }

    private static Future<FileSpace> space(EntryStore store, @Nullable Bucket bucket, @Nullable FolderRoom folder) {
        if (bucket != null) {
            return Future
                    .succeededFuture(new FileSpace(FileSpace.S3, 0, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE));
        }
        return folder != null
                ? folder.space()
                : store.exactUsage()
                        .map(usage -> new FileSpace(FileSpace.MEMORY, usage.usedBytes(),
                                usage.capacityBytes() == 0 ? Long.MAX_VALUE : usage.taskLimitBytes(),
                                Math.max(0, usage.taskRoomBytes()), FileSpace.MEMORY_UPLOAD_BYTES));
    }

    /** Those of the archives and long results that are not whole. */
    public Future<List<DataPiece>> missing(String taskUid, List<DataPiece> pieces) {
        return Batches.<DataPiece, Boolean>run(pieces, piece -> switch (piece.kind()) {
            case ARTIFACTS, CHANGES -> recorded.has(taskUid, piece);
            case RESULT -> results.has(piece.digest());
            case CONVERSATION, LOG -> Future.succeededFuture(true);
        })
                .map(present -> IntStream.range(0, pieces.size())
                        .filter(at -> !present.get(at))
                        .mapToObj(pieces::get)
                        .toList());
    }
}
