package io.claudeflow.swarm.operator.backup;

import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;

/**
 * What {@code restoreFrom: latest} stands for: the newest backup of the last SwarmCluster that had data. One that was applied without
 * {@code restoreFrom} by mistake thus does not hide the backups of its predecessor.
 *
 * @param id     {@link BackupOrder#NOTHING}: there is no backup
 * @param remark a sentence about another backup that the user may have meant, or empty
 */
record LatestBackup(String id, String remark) {
    /** A larger file has data, and is not fetched to find that out. */
    private static final long MAX_EMPTY_BYTES = 16L << 20;

    /** What a backup has, from least to most. */
    private enum Content {
        NOTHING,
        /** Only what comes from taking over the unfinished SwarmTasks and the schedules of a namespace, as every new swarm does. */
        INCIDENTAL,
        OWN_DATA
    }

    /** @param folder {@code namespace/name/} of another swarm; empty: this one */
    static LatestBackup find(BackupStore store, String folder) throws IOException {
        var sizes = store.list(folder);
        if (sizes.isEmpty()) {
            if (!folder.isEmpty()) {
                throw new IOException("the swarm " + folder + " has no backups at spec.hiveMind.backup.path");
            }
            return new LatestBackup(BackupOrder.NOTHING, "");
        }
        var newest = sizes.firstEntry().getKey();
        var newestBySwarm = new HashMap<String, BackupId>();
        var chosen = newest;
        var most = Content.NOTHING;
        for (var backup : sizes.entrySet()) {
            var id = backup.getKey();
            var candidate = newestBySwarm.computeIfAbsent(id.swarm(), _ -> id);
            var content = backup.getValue() > MAX_EMPTY_BYTES ? Content.OWN_DATA : content(store, folder + id);
            if (content.compareTo(most) > 0) {
                most = content;
                chosen = candidate;
            }
            if (most == Content.OWN_DATA) {
                break;
            }
        }
        return new LatestBackup(folder + chosen, chosen.equals(newest)
                ? predecessor(sizes.keySet(), chosen, folder)
                : "The newer backup " + newest
                        + " was passed over, because its swarm had started empty and had no data of its own.");
    }

    /** A restored swarm whose backup is empty has been emptied on purpose. */
    private static Content content(BackupStore store, String id) throws IOException {
        try (var file = store.open(id)) {
            if (file.manifest().restoredFrom() != null
                    || file.manifest().parts().values().stream().anyMatch(part -> part.items() > part.incidental())) {
                return Content.OWN_DATA;
            }
            return file.items(BackupPart.LEDGER) > 0 ? Content.INCIDENTAL : Content.NOTHING;
        } catch (IOException e) {
            throw new IOException("backup " + id + ": " + e.getMessage(), e);
        }
    }

    private static String predecessor(Collection<BackupId> newestFirst, BackupId chosen, String folder) {
        return newestFirst.stream()
                .filter(id -> !id.swarm().equals(chosen.swarm()))
                .findFirst()
                .map(id -> "The last backup of the SwarmCluster before that one is " + folder + id + ".")
                .orElse("");
    }
}
