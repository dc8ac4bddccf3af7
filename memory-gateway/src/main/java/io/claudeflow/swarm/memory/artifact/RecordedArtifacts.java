package io.claudeflow.swarm.memory.artifact;

import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the stored archives with the ledger's record, which decides what belongs to a task. Used on the memory's context. */
public final class RecordedArtifacts {
    private final Artifacts artifacts;
    private final TaskDirectory tasks;

    public RecordedArtifacts(Artifacts artifacts, TaskDirectory tasks) {
        this.artifacts = artifacts;
        this.tasks = tasks;
    }

    /**
     * The archives of a task. Lost ones are included, so that their readers fail. Without a record, the stored ones are listed.
     *
     * @param subtasks only those of these subtasks; empty: all
     * @param outvoted also the changes of candidates that have lost, and of the best earlier rounds
     */
    public Future<List<StoredArchive>> list(String taskUid, Set<String> subtasks, boolean outvoted) {
        return tasks.artifacts(taskUid, subtasks).compose(found -> {
            if (found.isEmpty()) {
                return stored(taskUid, archive -> subtasks.isEmpty() || archive.isOf(subtasks));
            }
            var unrecorded = found.get().unrecorded().stream().map(Artifacts.Run::of).collect(Collectors.toSet());
            var older = unrecorded.isEmpty()
                    ? Future.succeededFuture(List.<StoredArchive>of())
                    : stored(taskUid, archive -> unrecorded.contains(Artifacts.Run.of(taskUid, archive)));
            return older.map(first -> Stream.concat(first.stream(), recorded(found.get(), outvoted)).toList());
        });
    }

    private Future<List<StoredArchive>> stored(String taskUid, Predicate<StoredArchive> wanted) {
        return artifacts.archives(taskUid)
                .map(all -> all.stream()
                        .filter(wanted)
                        .filter(archive -> !archive.step().startsWith(StoredArchive.CHECKPOINT))
                        .toList());
    }

    private static Stream<StoredArchive> recorded(HivemindReply.Artifacts record, boolean outvoted) {
        return Stream.concat(record.recorded().stream(), outvoted ? record.outvoted().stream() : Stream.empty())
                .map(archive -> StoredArchive.of(archive.label(), archive.piece()));
    }

    /** Whether every part of a recorded archive is there. */
    public Future<Boolean> has(String taskUid, DataPiece piece) {
        var archive = StoredArchive.of("", piece);
        return artifacts.isWhole(Artifacts.Run.of(taskUid, archive), archive.parts());
    }

    /**
     * Deletes the archives of attempts that no longer count, and completes with their number. The memory is listed before the ledger is
     * read, so that an attempt that starts meanwhile loses nothing.
     *
     * @param finished the saved folders whose names begin like this go too
     */
    public Future<Integer> prune(String taskUid, Set<String> finished) {
        return artifacts.runs(taskUid).compose(stored -> tasks.artifacts(taskUid, Set.of()).compose(found -> {
            if (found.isEmpty()) {
                return Future.succeededFuture(0);
            }
            var outdated = new HashSet<>(stored);
            recorded(found.get(), true).forEach(archive -> outdated.remove(Artifacts.Run.of(taskUid, archive)));
            Stream.concat(found.get().unrecorded().stream(), found.get().underWay().stream())
                    .map(Artifacts.Run::of)
                    .flatMap(run -> Stream.of(run,
                            new Artifacts.Run(taskUid, StoredArchive.CHANGES + run.step(), run.attempt())))
                    .forEach(outdated::remove);
            outdated.removeIf(run -> run.step().startsWith(StoredArchive.CHECKPOINT)
                    && !finished.contains(run.step().substring(0, run.step().lastIndexOf('.') + 1)));
            return Batches.run(List.copyOf(outdated), artifacts::remove).map(List::size);
        }));
    }
}
