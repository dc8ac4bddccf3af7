package io.claudeflow.swarm.hivemind.ledger.patch;

/** The groups into which the patches that have passed fall, the best one first. Changing the tests or doing nothing may pass a check too. */
enum PatchRank {
    PROVEN(""),
    UNPROVEN(""),
    CHANGES_TESTS("changes tests "),
    UNCHANGED("no changes ");

    /** Begins the content of an option of this rank, which is stored. */
    final String prefix;

    PatchRank(String prefix) {
        this.prefix = prefix;
    }

    /** The rank of an option before any proof. */
    static PatchRank of(String content) {
        return content.startsWith(UNCHANGED.prefix)
                ? UNCHANGED
                : content.startsWith(CHANGES_TESTS.prefix) ? CHANGES_TESTS : UNPROVEN;
    }
}
