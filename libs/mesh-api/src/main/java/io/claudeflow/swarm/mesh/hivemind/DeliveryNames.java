package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.kit.text.Sha256;

/** The names by which the operator and its clients find the branch of a pull request. */
public final class DeliveryNames {
    public static final String BRANCH_PREFIX = "swarm/";
    /** The annotation of the tasks that a schedule repeats on the same branch. */
    public static final String RECURRING = "swarm.claudeflow.io/recurring";
    private static final int MAX_NAME_CHARS = 40;
    private static final int HASH_DIGITS = 8;

    private DeliveryNames() {}

    /** The name follows from the ledger's UID, so a task that a backup has brought into another swarm finds its pull request again. */
    public static String defaultBranch(String name, String ledgerUid) {
        return BRANCH_PREFIX + name.substring(0, Math.min(MAX_NAME_CHARS, name.length())).replace('.', '-') + "-"
                + Sha256.hex(ledgerUid).substring(0, HASH_DIGITS);
    }
}
