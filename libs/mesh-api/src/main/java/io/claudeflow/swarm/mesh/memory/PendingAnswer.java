package io.claudeflow.swarm.mesh.memory;

import io.claudeflow.swarm.kit.text.Sha256;

/**
 * The answer of an item whose step still waits for the recognition of its pictures. The agent stores that answer as a {@link StoredText}, so that an
 * interrupted command can put it into the table.
 */
public final class PendingAnswer {
    private PendingAnswer() {}

    /** The key of the answer among the stored texts. */
    public static String name(String taskUid, String step) {
        return Sha256.hex("pending answer\n" + taskUid + "\n" + step);
    }
}
