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
 */
public record BackupReport(@Nullable List<Backup> backups, @Nullable String activity, @Nullable String problem,
        @Nullable String restored, @Nullable Answer answer) {

    public record Backup(String id, Instant createdAt, long bytes) {}

    /** @param backup its id; null: none could be made */
    public record Answer(String request, @Nullable String backup) {}
}
