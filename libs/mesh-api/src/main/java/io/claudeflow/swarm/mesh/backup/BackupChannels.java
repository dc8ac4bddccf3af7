package io.claudeflow.swarm.mesh.backup;

import io.claudeflow.swarm.kit.bus.Channel;
import io.claudeflow.swarm.kit.bus.Topic;
import java.time.Duration;

/** The addresses of backups on the event bus. */
public final class BackupChannels {
    /** Served by the backup pod. */
    public static final Channel<BackupOrder, BackupReport> POD = new Channel<>("backup", BackupOrder.class,
            BackupReport.class, Duration.ofSeconds(3));
    /** Published with the SwarmCluster's UID when a restore has written everything. */
    public static final Topic<String> RESTORED = new Topic<>("backup.restored", String.class);

    /** The first page of an export and the last one of an import may stand for a whole ledger, or for all models. */
    private static final Duration PAGE = Duration.ofMinutes(2);

    private BackupChannels() {}

    /** @param replica the ordinal of a pod of the hive-mind or of the neural service; 0 for any memory gateway */
    public static Channel<PartTransfer.Request, PartTransfer.Page> part(BackupPart part, int replica) {
        return new Channel<>("backup." + part.word() + "." + replica, PartTransfer.Request.class,
                PartTransfer.Page.class, PAGE);
    }
}
