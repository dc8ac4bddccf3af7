package io.claudeflow.swarm.hivemind.ledger.patch;

/** The groups into which the patches that have passed fall, the best one first. Weakening the check or doing nothing may pass it too. */
enum PatchRank {
    PROVEN,
    /** The patch corrects existing tests, and a review has accepted that. */
    CORRECTS_TESTS,
    /** The patch would be proven, but its reviewer objects. */
    DISPUTED,
    /** The patch corrects existing tests, and no review has accepted that. */
    UNCONFIRMED_CORRECTION,
    UNPROVEN,
    /** The patch weakens the check, or drops code. */
    WEAKENS_CHECK,
    UNCHANGED
}
