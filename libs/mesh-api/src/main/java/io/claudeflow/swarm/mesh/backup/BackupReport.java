package io.claudeflow.swarm.mesh.backup;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the backup pod.
 *
 * @param backups  the stored ones, the newest first; null: they have not been listed yet
 * @param activity what the pod does now; null: nothing
 * @param problem  why the last backup or restore has failed or is incomplete; null: it has not
 * @param restored says what the restore has brought back; null: none has ended
 * @param answer   to the last request; null: there was none
 * @param deletion the answer to the last request to delete backups; null: there was none
 * @param unsaved  the {@linkplain BackupPart#word parts} that the final backup still lacks; null: none has been stored
 */
public record BackupReport(@Nullable List<Backup> backups, @Nullable String activity, @Nullable String problem,
        @Nullable String restored, @Nullable Answer answer, @Nullable Deletion deletion,
        @Nullable List<String> unsaved) {

    /** @param incomplete whether a part is missing, or was copied from an earlier backup */
    public record Backup(String id, Instant createdAt, long bytes, boolean incomplete) {}

    /** @param problem null: the backups are deleted */
    public record Deletion(String request, @Nullable String problem) {}

    /** @param backup its id; null: none could be made */
    public record Answer(String request, @Nullable String backup) {}
}
