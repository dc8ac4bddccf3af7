package io.claudeflow.swarm.mesh.backup;

import java.util.Locale;

/** What a backup holds, in the order in which it is saved and restored. In this order every long result that the ledger names is saved. */
public enum BackupPart {
    LEDGER, MEMORY, MODELS;

    /** The name in files, addresses and messages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
