package io.claudeflow.swarm.memory.artifact;

import static io.claudeflow.swarm.kit.error.SwarmException.hasCode;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.WRITER;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.id;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.segment;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.type;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.Bucket;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.taskdata.Room;
import io.claudeflow.swarm.memory.taskdata.TaskEntries;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the archives of steps as entries of the namespace {@value #NAMESPACE}, in format 1:
 * <ul>
 * <li>{@code tasks/UID} has the total size in bytes of the task's parts that are in the memory. It is written first and deleted last.
 * <li>{@code parts/UID/STEP/ATTEMPT/NUMBER} has a part, or says where it is; see {@link Parts}.
 * <li>{@code steps/UID/STEP} says that an archive is complete. Its type is {@code ATTEMPT.PARTS.BYTES}, so that a listing needs no further reads.
 * <li>{@code uploads/UID/STEP/ATTEMPT} exists while an archive is incomplete. Its type is {@value #REFUSED} once a part was refused.
 * <li>{@code pins/UID/NAME} has a value that all steps of a task share.
 * <li>{@link Claims} has two more kinds of entries.
 * </ul>
 * Used on the memory's context.
 */
public final class Artifacts {
    /** The most bytes of one task in the memory: 64 MiB of files, and room for their names. */
    static final long TASK_BYTES = 68L << 20;

    public static final String NAMESPACE = "swarm.artifacts";
    static final String TASKS = "tasks/";
    private static final String PARTS = Parts.PREFIX;
    private static final String STEPS = "steps/";
    static final String UPLOADS = "uploads/";
    private static final String PINS = "pins/";
    private static final String REFUSED = "refused";
    /** An upload without a new part for this long is abandoned. Agents give up after about two minutes. */
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(5);
    private static final byte[] NOTHING = {};

    private final Memory memory;
    private final ArtifactEntries entries;
    private final @Nullable Bucket bucket;
    private final @Nullable FolderRoom folder;
    private final Parts contents;
    private final Room room;
    private final TaskDirectory tasks;
    private final InstantSource clock;
    private final Map<String, Future<Long>> deleting = new HashMap<>();

    /** New parts go to S3 if there is a bucket, else to the folder if there is one, else into the memory. */
    public Artifacts(Memory memory, Room room, TaskDirectory tasks, @Nullable Bucket bucket,
            @Nullable FolderRoom folder, InstantSource clock) {
        this.room = room;
        this.tasks = tasks;
        this.clock = clock;
        this.memory = memory;
        this.entries = new ArtifactEntries(memory);
        this.bucket = bucket;
        this.folder = folder;
        this.contents = new Parts(entries, bucket, folder == null ? null : folder.folder());
    }

    /** Whether parts are kept in a folder, so that their deletion frees next to nothing in the memory. */
    public boolean hasFolder() {
        return folder != null;
    }

    /** One attempt of a step. */
    public record Run(String taskUid, String step, int attempt) {
        static Run of(StepKey key) {
            return new Run(key.taskUid(), StoredArchive.step(key.path()), key.attempt());
        }

        static Run of(String taskUid, StoredArchive archive) {
            return new Run(taskUid, archive.step(), archive.attempt());
        }

        /** The run of a part or of an upload. */
        private static Run of(Listed entry) {
            return new Run(segment(entry, 1), segment(entry, 2), Integer.parseInt(segment(entry, 3)));
        }

        private String stepName() {
            return taskUid + "/" + step;
        }

        private String name() {
            return stepName() + "/" + attempt;
        }

        private String part(int number) {
            return name() + "/" + number;
        }
    }

    /**
     * Stores a part; sending it again is safe. Part 0 replaces what earlier attempts have stored. If the write fails for lack of room, the
     * other parts of the upload are deleted.
     */
    public Future<Void> put(Run run, int number, byte[] content) {
        var ready = number == 0 ? deleteEarlier(run) : Future.<Void>succeededFuture();
        return ready.compose(_ -> store(run, number, content))
                // Parts are sent in parallel, so another one may have been refused meanwhile.
                .compose(_ -> memory.find(WRITER, id(UPLOADS + run.name())))
                .<Void>compose(upload -> upload.filter(found -> type(found).equals(REFUSED)).isPresent()
                        ? discard(run).mapEmpty()
                        : Future.succeededFuture())
                .recover(cause -> hasCode(cause, MemoryCodes.FULL) || hasCode(cause, MemoryCodes.DISK_FULL)
                        || hasCode(cause, ErrorCode.TOO_LARGE)
                                ? entries.write(UPLOADS + run.name(), REFUSED, _ -> NOTHING)
                                        .transform(_ -> discard(run))
                                        .transform(_ -> Future.failedFuture(cause))
                                : Future.failedFuture(cause));
    }

    private Future<Void> store(Run run, int number, byte[] content) {
        var name = run.part(number);
        Supplier<Future<Void>> begin = () -> number == 0
                ? entries.write(UPLOADS + run.name(), "", _ -> NOTHING)
                : Future.succeededFuture();
        var s3 = bucket;
        if (s3 != null) {
            // The entry is written first, so that the bucket never has an object that no entry refers to.
            return requireOpen(run).compose(_ -> room.write(0, () -> begin.get()
                    .compose(_ -> count(run.taskUid(), 0))
                    .compose(_ -> entries.write(PARTS + name, Parts.IN_S3, _ -> NOTHING))))
                    .compose(_ -> s3.put(name, content));
        }
        var files = folder;
        return get(run, number).recover(
                cause -> hasCode(cause, ErrorCode.NOT_FOUND)
                        ? Future.succeededFuture(NOTHING)
                        : Future.failedFuture(cause))
                .compose(before -> {
                    if (content.length > 0 && Arrays.equals(before, content)) {
                        return Future.succeededFuture();
                    }
                    if (files != null) {
                        // The file is written first, so that an entry never promises what is not durable.
                        return requireOpen(run).compose(_ -> files.put(name, content, true))
                                .compose(_ -> room.write(0, () -> begin.get()
                                        .compose(_ -> count(run.taskUid(), 0))
                                        .compose(_ -> entries.write(PARTS + name, Parts.IN_FOLDER + content.length,
                                                _ -> NOTHING))));
                    }
                    int growth = run.step().startsWith(StoredArchive.CHECKPOINT) ? 0 : content.length - before.length;
                    return requireOpen(run).compose(_ -> room.write(content.length,
                            () -> begin.get().compose(_ -> writeCounted(run, name, content, growth))));
                });
    }

    /** A complete archive may change only while its attempt is running. An attempt can run again after an earlier ledger has been restored. */
    private Future<Void> requireOpen(Run run) {
        return isComplete(run).compose(complete -> complete ? isUnderWay(run) : Future.succeededFuture(true))
                .compose(open -> open
                        ? Future.succeededFuture()
                        : Future.failedFuture(new SwarmException(MemoryCodes.PRECONDITION_FAILED,
                                "the archive " + run.name() + " is complete, and cannot be changed")));
    }

    private Future<Boolean> isUnderWay(Run run) {
        return tasks.artifacts(run.taskUid(), Set.of())
                .map(found -> found.stream()
                        .flatMap(record -> record.underWay().stream())
                        .map(Run::of)
                        .anyMatch(open -> open.attempt() == run.attempt()
                                && List.of(open.step(), StoredArchive.CHANGES + open.step()).contains(run.step())));
    }

    private Future<Boolean> isComplete(Run run) {
        var id = id(STEPS + run.stepName());
        return memory.find(WRITER, id)
                .map(known -> known.isPresent() && archive(new Listed(id, known.get())).attempt() == run.attempt());
    }

    private Future<Void> writeCounted(Run run, String name, byte[] content, int growth) {
        return count(run.taskUid(), growth)
                .compose(_ -> entries.write(PARTS + name, String.valueOf(content.length), _ -> content)
                        .recover(cause -> count(run.taskUid(), -growth).transform(_ -> Future.failedFuture(cause))));
    }

    /** Makes an archive visible, unless a later attempt has done so. Fails with NotFound if a part is missing. */
    public Future<Void> complete(Run run, int parts, long bytes) {
        var id = id(STEPS + run.stepName());
        return deleteEarlier(run).compose(_ -> memory.find(WRITER, id))
                .compose(known -> known.isPresent() ? isUnderWay(run) : Future.succeededFuture(true))
                .compose(open -> {
                    if (parts == 0 || !open) {
                        return Future.succeededFuture();
                    }
                    return parts(run).compose(stored -> {
                        long present = stored.stream()
                                .filter(part -> Integer.parseInt(segment(part, 4)) < parts)
                                .count();
                        if (present < parts) {
                            throw new SwarmException(ErrorCode.NOT_FOUND,
                                    "the memory has only " + present + " of the " + parts
                                            + " parts of the artifacts of step " + run.step() + "; run the step again");
                        }
                        return entries.write(id.key(), run.attempt() + "." + parts + "." + bytes, _ -> NOTHING);
                    }).compose(_ -> entries.delete(id(UPLOADS + run.name()))).mapEmpty();
                });
    }

    private Future<List<Listed>> parts(Run run) {
        return entries.list(PARTS + run.name() + "/");
    }

    /** Fails with NotFound. */
    public Future<byte[]> get(Run run, int number) {
        var id = id(PARTS + run.part(number));
        return memory.read(WRITER, id, Condition.NONE).compose(stored -> contents.content(new Listed(id, stored)));
    }

    /** The complete archives of a task, in the order in which they were stored. */
    Future<List<StoredArchive>> archives(String taskUid) {
        return entries.list(STEPS + taskUid + "/")
                .map(steps -> steps.stream()
                        .sorted(Comparator.comparing(step -> step.stored().entry().updated()))
                        .map(Artifacts::archive)
                        .toList());
    }

    private static StoredArchive archive(Listed step) {
        var fields = type(step.stored()).split("\\.", -1);
        return new StoredArchive(segment(step, 2), Integer.parseInt(fields[0]), Integer.parseInt(fields[1]),
                Long.parseLong(fields[2]), null, null);
    }

    /** Whether the first {@code count} parts of an archive all exist. */
    Future<Boolean> isWhole(Run run, int count) {
        return parts(run)
                .map(parts -> parts.stream().filter(part -> Integer.parseInt(segment(part, 4)) < count).toList())
                .compose(parts -> Batches.run(parts, contents::exists))
                .map(present -> present.size() == count && !present.contains(false));
    }

    /** The attempts of a task of which anything is stored. */
    Future<List<Run>> runs(String taskUid) {
        return archives(taskUid).compose(archives -> entries.list(PARTS + taskUid + "/")
                .map(parts -> Stream
                        .concat(archives.stream().map(archive -> Run.of(taskUid, archive)), parts.stream().map(Run::of))
                        .distinct()
                        .toList()));
    }

    /** Deletes what an attempt has stored. A later attempt may complete its archive at the same time. */
    public Future<Long> remove(Run run) {
        var id = id(STEPS + run.stepName());
        return memory.find(WRITER, id)
                .compose(known -> known.isPresent() && archive(new Listed(id, known.get())).attempt() == run.attempt()
                        ? entries.delete(id, Condition.version(known.get().version()))
                        : Future.succeededFuture())
                .compose(_ -> discard(run));
    }

    /** Stores a value unless the task has one of that name, and returns the task's value. Fails with NotFound if none is given or stored. */
    public Future<byte[]> pin(String taskUid, String name, byte @Nullable [] value) {
        var key = PINS + taskUid + "/" + name;
        var written = value == null
                ? Future.succeededFuture()
                : room.write(value.length, () -> count(taskUid, 0)
                        .compose(_ -> entries.write(key, "", before -> before == null ? value : before.bytes())));
        return written.compose(_ -> memory.read(WRITER, id(key), Condition.NONE))
                .map(stored -> stored.entry().value().bytes());
    }

    /** The UIDs of the tasks that have artifacts. */
    public Future<List<String>> owners() {
        return entries.list(TASKS).map(tasks -> tasks.stream().map(task -> segment(task, 1)).toList());
    }

    /** Deletes all artifacts of a task, or joins a deletion that is under way. After a failure, the task is still among the {@link #owners}. */
    public Future<Long> delete(String taskUid) {
        return deleting.computeIfAbsent(taskUid, _ -> deleteAll(STEPS + taskUid + "/")
                .compose(_ -> deleteAll(UPLOADS + taskUid + "/"))
                .compose(_ -> deleteAll(PINS + taskUid + "/"))
                .compose(_ -> entries.list(PARTS + taskUid + "/"))
                .compose(parts -> TaskEntries.freeEach(parts, part -> contents.delete(part).map(Parts.length(part))))
                .compose(freed -> entries.delete(id(TASKS + taskUid)).map(freed)))
                .andThen(_ -> deleting.keySet().remove(taskUid));
    }

    /** Deletes the archives whose writer has not finished them, and never will. */
    Future<Long> dropAbandoned() {
        return entries.list(UPLOADS)
                .compose(uploads -> TaskEntries.freeEach(uploads.stream().filter(this::timedOut).toList(), upload -> {
                    var run = Run.of(upload);
                    return parts(run).compose(parts -> parts.stream().allMatch(this::timedOut)
                            ? discard(run).compose(freed -> entries.delete(upload.id()).map(freed))
                            : Future.succeededFuture(0L));
                }));
    }

    private boolean timedOut(Listed entry) {
        return entry.stored().entry().updated().plus(UPLOAD_TIMEOUT).isBefore(clock.instant());
    }

    /** Deletes the parts of an attempt, unless its archive is complete. */
    Future<Long> discard(Run run) {
        return isComplete(run).compose(complete -> complete
                ? Future.succeededFuture(0L)
                : parts(run).compose(parts -> deleteParts(run.taskUid(), parts)));
    }

    private Future<Void> deleteEarlier(Run run) {
        if (run.attempt() == 1) {
            return Future.succeededFuture();
        }
        var id = id(STEPS + run.stepName());
        return memory.find(WRITER, id)
                .compose(known -> known.isPresent() && archive(new Listed(id, known.get())).attempt() < run.attempt()
                        ? entries.delete(id)
                        : Future.succeededFuture())
                .compose(_ -> keptRounds(run))
                .compose(kept -> entries.list(PARTS + run.stepName() + "/")
                        .map(parts -> parts.stream()
                                .filter(part -> Run.of(part).attempt() < run.attempt() && !kept.contains(Run.of(part)))
                                .toList()))
                .compose(parts -> deleteParts(run.taskUid(), parts))
                .mapEmpty();
    }

    /** A candidate's next round may be worse, so the changes of its best round stay for as long as the ledger records them. */
    private Future<List<Run>> keptRounds(Run run) {
        if (!run.step().startsWith(StoredArchive.CHANGES + StoredArchive.step(StepKey.CANDIDATE))) {
            return Future.succeededFuture(List.of());
        }
        return tasks.artifacts(run.taskUid(), Set.of())
                .map(found -> found.stream()
                        .flatMap(record -> record.outvoted().stream())
                        .map(archive -> Run.of(run.taskUid(), StoredArchive.of(archive.label(), archive.piece())))
                        .toList());
    }

    /** Deletes parts, and gives their bytes back to the task. */
    private Future<Long> deleteParts(String taskUid, List<Listed> parts) {
        // Neither files nor checkpoints count towards the limit of a task.
        return TaskEntries
                .freeEach(parts, part -> contents.delete(part).map(deleted -> deleted ? Parts.length(part) : 0L))
                .compose(bytes -> bytes == 0 || hasFolder()
                        || Run.of(parts.getFirst()).step().startsWith(StoredArchive.CHECKPOINT)
                                ? Future.succeededFuture(bytes)
                                : count(taskUid, -bytes).map(bytes));
    }

    private Future<List<Boolean>> deleteAll(String prefix) {
        return entries.list(prefix).compose(found -> Batches.run(found, entry -> entries.delete(entry.id())));
    }

    Future<Void> count(String taskUid, long growth) {
        return entries.write(TASKS + taskUid, "", before -> {
            long total = growth
                    + (before == null ? 0 : Long.parseLong(new String(before.bytes(), StandardCharsets.US_ASCII)));
            if (growth > 0 && total > TASK_BYTES) {
                throw new SwarmException(ErrorCode.TOO_LARGE,
                        (taskUid.startsWith(StoredArchive.UPLOAD)
                                ? "an upload may have 64 MiB"
                                : "the artifacts of a task may have 64 MiB together")
                                + "; for more, set spec.artifacts.path of the SwarmCluster to a folder in S3");
            }
            return String.valueOf(Math.max(0, total)).getBytes(StandardCharsets.US_ASCII);
        });
    }
}
