package io.claudeflow.swarm.mesh.backup;

import java.util.Locale;

/** What a backup holds, in the order in which it is restored. */
public enum BackupPart {
    LEDGER,
    MEMORY,
    MODELS,
    /** The SwarmTasks with their status, which the mesh operator serves. */
    SWARMTASKS;

    /** The name in files, addresses and messages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
