package io.claudeflow.swarm.hivemind.ledger.patch;

/** Why a patch that has passed is proven or not. The names, in Pascal case, are part of the API. */
enum ProofReason {
    TESTS_FAIL_WITHOUT_FIX(PatchRank.PROVEN, "the patch's tests in %s fail without its fix, and pass with it"),
    CHECK_FAILED_BEFORE(PatchRank.PROVEN, "the check fails without the patch, and passes with it%s"),
    CORRECTS_TESTS(PatchRank.CORRECTS_TESTS,
            "the patch corrects existing tests in %s. The check fails with these tests alone, and passes with the whole patch"),
    NO_TEST(PatchRank.UNPROVEN, "the patch adds no test, and the check passes without the patch too"),
    ONLY_TESTS(PatchRank.UNPROVEN, "the patch changes only tests, so it has no fix to prove"),
    TESTS_PASS_WITHOUT_FIX(PatchRank.UNPROVEN,
            "the check also passes with the patch's tests in %s and without its other changes"),
    TESTS_PROTECTED(PatchRank.UNPROVEN, "the check passes without the patch too, and protect forbids adding a test"),
    INSEPARABLE_TESTS(PatchRank.UNPROVEN,
            "the patch's tests are inside its source files, and cannot run without its fix"),
    FAILURE_MAY_BE_UNRELATED(PatchRank.UNPROVEN,
            "the check fails without the patch and passes with it, but that failure may be unrelated to the issue"),
    FLAKY_CHECK(PatchRank.UNPROVEN, "the check is flaky: without any change, it has failed once and then passed"),
    INCONCLUSIVE(PatchRank.UNPROVEN, "%s"),
    NO_BASELINE(PatchRank.UNPROVEN, "the baseline is turned off, so the check has not run without the patch"),
    NO_CHECK(PatchRank.UNPROVEN, "the task has no check, so nothing has tested the patch"),
    AS_REQUESTED(PatchRank.UNPROVEN, "%s, but the reviewer agrees that the request asks for that"),
    DROPS_CODE(PatchRank.WEAKENS_CHECK, "the patch drops code that the task does not concern: it %s"),
    CHANGES_TESTS(PatchRank.WEAKENS_CHECK, "the patch %s"),
    WEAKENS_CHECK(PatchRank.WEAKENS_CHECK, "the patch weakens the check: it %s"),
    NO_CHANGES(PatchRank.UNCHANGED, "no file was changed"),
    /** The run with only the patch's tests has not ended. No winner has this reason. */
    PENDING(PatchRank.UNPROVEN, "the check has not yet run without the patch's fix");

    final PatchRank rank;
    private final String clause;

    ProofReason(PatchRank rank, String clause) {
        this.rank = rank;
        this.clause = clause;
    }

    /** @param detail names files, or says what has gone wrong */
    String clause(String detail) {
        return clause.replace("%s", detail);
    }

    /** Whether a further test or fix from the model could prove the patch. */
    boolean asksForTest() {
        return this == NO_TEST || this == ONLY_TESTS || this == TESTS_PASS_WITHOUT_FIX;
    }
}
