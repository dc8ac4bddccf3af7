package io.claudeflow.swarm.operator.backup;

import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartTransfer;

/** Port: the services that have the parts of a backup. Blocks; fails with a SwarmException. */
public interface Services {
    PartTransfer.Page ask(BackupPart part, PartTransfer transfer);

    /** Tells all services that a restore has written everything. */
    void restored();
}
