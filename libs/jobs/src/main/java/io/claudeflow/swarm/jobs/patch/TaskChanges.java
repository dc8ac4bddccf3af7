package io.claudeflow.swarm.jobs.patch;

import io.claudeflow.swarm.client.caller.Scratch;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.task.ArtifactDownload;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.ArtifactMerge;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.MergeConflictException;
import io.claudeflow.swarm.workspace.files.StepMerge;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads what a task has changed. The content is in a temporary folder until this is closed. */
public final class TaskChanges implements Closeable {
    private static final String PREFIX = "swarm-changes-";
    /** A command may wait this long for the answer to its question. An older folder was left by a command that was killed. */
    private static final Duration MAX_AGE = Duration.ofDays(7);

    private final MemoryClient memory;
    private final Scratch downloads = Scratch.create(PREFIX);

    public TaskChanges(MemoryClient memory) throws IOException {
        this.memory = memory;
        removeAbandoned(downloads.folder());
    }

    /** Deletes the user's old folders beside this one. */
    static void removeAbandoned(Path own) {
        try (var folders = Files.newDirectoryStream(own.resolveSibling(""), PREFIX + "*")) {
            for (var folder : folders) {
                var attributes = Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                if (attributes.owner().equals(Files.getOwner(own))
                        && attributes.lastModifiedTime().toInstant().plus(MAX_AGE).isBefore(Instant.now())) {
                    new Folder(folder).remove();
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            // The next command tries again.
        }
    }

    /**
     * The changes of its completed steps, merged by lines. Throws Invalid if they conflict. Candidates are never merged.
     *
     * @param step only the changes of this subtask, item, candidate or part; null: all
     */
    public Changes read(NamedTask task, @Nullable String step) throws IOException, InterruptedException {
        return readStored(task, step).withoutReminders();
    }

    private Changes readStored(NamedTask task, @Nullable String step) throws IOException, InterruptedException {
        var all = step != null && StepKey.makesPatch(step)
                ? memory.archives(task.uid(), true, true)
                // Once the ledger has dropped the task, the list also has the parts, which count only through their merge.
                : ArtifactDownload.archives(memory, task, DataPiece.Kind.CHANGES)
                        .stream()
                        .filter(archive -> !archive.producer().startsWith(StoredArchive.step(StepKey.PART)))
                        .toList();
        var chosen = all.stream()
                .filter(archive -> step == null || (archive.stepOption() + "/").startsWith(step + "/"))
                .toList();
        var advice = "; choose with --step among " + all.stream().map(StoredArchive::stepOption).limit(10).toList();
        if (step != null && chosen.isEmpty()) {
            throw new SwarmException(ErrorCode.NOT_FOUND, step + " has changed nothing, or has not completed" + advice);
        }
        if (chosen.size() > 1
                && chosen.stream().anyMatch(archive -> archive.stepOption().startsWith(StepKey.CANDIDATE))) {
            throw new SwarmException(ErrorCode.INVALID, "no candidate was chosen" + advice);
        }
        var merge = new StepMerge("swarm task diff " + task.name());
        for (var archive : chosen) {
            var file = downloads.folder().resolve(UUID.randomUUID().toString());
            Files.copy(archive.open(task.uid(), memory::part), file);
            try {
                merge.add(archive.stepOption(), Changes.of(ZipFiles.read(file)));
            } catch (MergeConflictException e) {
                throw new SwarmException(ErrorCode.INVALID, String.valueOf(e.getMessage()), e);
            }
        }
        return merge.changes();
    }

    /** Reads the changes of a step that may have changed nothing. */
    public Changes readIfAny(NamedTask task, String step) throws IOException, InterruptedException {
        return StepKey.makesPatch(step)
                || memory.archives(task.uid(), true, false)
                        .stream()
                        .anyMatch(archive -> archive.stepOption().equals(step))
                                ? read(task, step)
                                : new Changes();
    }

    /** Empty: no candidate has won. The status of release 0.2.0 lacks the field, but only the winner's changes were kept then. */
    public String winner(NamedTask task) throws InterruptedException {
        return ArtifactDownload.archives(memory, task, DataPiece.Kind.CHANGES)
                .stream()
                .map(StoredArchive::stepOption)
                .filter(name -> name.startsWith(StepKey.CANDIDATE))
                .findFirst()
                .orElse(task.winner());
    }

    /** All that the task has added to its folder, because artifacts are not among the changes. */
    public Changes readWithArtifacts(NamedTask task) throws IOException, InterruptedException {
        var changes = readStored(task, null);
        changes.after().putAll(readArtifacts(task).after());
        return changes;
    }

    /** The task's artifacts, as new files. */
    public Changes readArtifacts(NamedTask task) throws IOException, InterruptedException {
        var changes = new Changes();
        var folder = Files.createDirectory(downloads.folder().resolve("artifacts")).toRealPath();
        var archives = ArtifactDownload.archives(memory, task, DataPiece.Kind.ARTIFACTS);
        for (var file : ArtifactMerge.unpack(task.uid(), archives, memory::part, folder).files()) {
            changes.after().put(file.toString(), FileVersion.of(folder.resolve(file)));
        }
        return changes;
    }

    @Override
    public void close() throws IOException {
        downloads.close();
    }
}
