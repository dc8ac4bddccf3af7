package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.taskjson.conversation.SavedFolder;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Stores and reads the folders that the checkpoints of a conversation refer to. Blocks. */
public record SavedFolders(StepKey key, ArchiveClient memory, InputSources sources) {
    /** Changes up to this size are kept in the checkpoint itself. Without a shared memory, {@link #MAX_INLINE_BYTES} applies instead. */
    private static final int INLINE_BYTES = 1 << 10;
    private static final int MAX_INLINE_BYTES = 16 << 10;
    /** Archiving more than this after each command would slow a conversation down too much. */
    private static final long MAX_CHECKPOINT_BYTES = 128 << 20;
    private static final int ZIP_ENTRY_BYTES = 128;

    /** Stores the changes for a checkpoint. The old contents of the files are left out, because a checkpoint does not need them. */
    public SavedFolder save(Changes changes, List<String> emptyFolders, String missing) throws IOException {
        changes.before().replaceAll((_, _) -> FileVersion.of(new byte[0]));
        var files = changes.archive();
        long bytes = files.entrySet()
                .stream()
                .mapToLong(file -> ZIP_ENTRY_BYTES + 2L * file.getKey().length() + file.getValue().size())
                .sum();
        if (bytes <= (memory.available() ? INLINE_BYTES : MAX_INLINE_BYTES)) {
            var zip = new ByteArrayOutputStream();
            ZipFiles.write(files, zip);
            return new SavedFolder(null, files.isEmpty() ? null : Base64.getEncoder().encodeToString(zip.toByteArray()),
                    emptyFolders, missing);
        }
        if (bytes > MAX_CHECKPOINT_BYTES) {
            throw new IOException("they have more than " + (MAX_CHECKPOINT_BYTES >> 20) + " MiB" + RunFiles.ADVICE);
        }
        var upload = memory.upload(AttemptLog.owner(key.taskUid()),
                StoredArchive.checkpoints(key.taskUid(), key.path()) + UUID.randomUUID(), 1,
                _ -> {});
        ZipFiles.write(files, upload);
        return new SavedFolder(upload.complete(), null, emptyFolders, missing);
    }

    public Changes read(SavedFolder saved) throws IOException {
        return Changes.of(saved.archive() != null
                ? sources.stored(saved.archive())
                : saved.inline() != null ? sources.inline(saved.inline()) : Map.of());
    }

    /** Deletes the archive of a saved folder that no checkpoint refers to any more. */
    public void discard(SavedFolder saved) throws IOException {
        if (saved.archive() != null) {
            var _ = memory.upload(AttemptLog.owner(key.taskUid()), saved.archive().step(), 1, _ -> {}).complete();
        }
    }
}
