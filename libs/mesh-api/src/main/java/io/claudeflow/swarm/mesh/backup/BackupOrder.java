package io.claudeflow.swarm.mesh.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the mesh operator wants of the backup pod. The pod starts what is due, and answers at once with a {@link BackupReport}.
 *
 * @param parts       those that the swarm has, besides the SwarmTasks, which every backup has
 * @param restoreFrom the backup from which the swarm is still to be restored; null: none. No backup is made until then
 * @param interval    between scheduled backups; null: there are none
 * @param created     when the SwarmCluster was created; its first backup is due one interval later
 * @param keep        how many of the newest scheduled backups are kept
 * @param request     asks for one backup now, unless the pod has answered a request with this text; null: none
 * @param deletion    asks to delete backups, unless the pod has answered this text: their ids, separated by commas, and optionally
 *                    {@code @} and any text; null: none
 */
public record BackupOrder(String clusterUid, Set<BackupPart> parts, @Nullable String restoreFrom,
        @Nullable Duration interval, Instant created, int keep, @Nullable String request,
        @Nullable String deletion) {
    /** As {@code restoreFrom}: the newest backup of the last swarm that had data, or an empty swarm if there is none. */
    public static final String LATEST = "latest";
    /** As {@code restoreFrom}: no backup, because the spec names none any more. */
    public static final String NOTHING = "";
    /** As {@code request}: the backup of a swarm that is being deleted. It is tried again until it is complete. */
    public static final String FINAL = "deletion of the SwarmCluster";

    public BackupOrder {
        parts = Set.copyOf(parts);
    }
}
