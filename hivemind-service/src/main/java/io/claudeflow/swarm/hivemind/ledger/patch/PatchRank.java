package io.claudeflow.swarm.hivemind.ledger.patch;

/** The groups into which the patches that have passed fall, the best one first. Changing the tests or doing nothing may pass a check too. */
enum PatchRank {
    PROVEN,
    UNPROVEN,
    CHANGES_TESTS,
    UNCHANGED
}
