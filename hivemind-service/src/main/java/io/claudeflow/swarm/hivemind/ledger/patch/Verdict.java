package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the runs of the check and the review have shown about a patch that has passed.
 *
 * @param patch the identity of the patch
 * @param detail completes the reason's clause
 * @param review null if none has ended
 */
record Verdict(String patch, ProofReason reason, String detail, List<String> tests, @Nullable Review review) {
    private static final String REVIEWER_OBJECTS = "ReviewerObjects";

    Verdict(String patch, ProofReason reason) {
        this(patch, reason, "", List.of());
    }

    Verdict(String patch, ProofReason reason, String detail, List<String> tests) {
        this(patch, reason, detail, tests, null);
    }

    Verdict with(@Nullable Review ended) {
        return new Verdict(patch, reason, detail, tests, ended);
    }

    /** A review can lower a patch below the rank that its runs allow, but never raise it above. */
    PatchRank rank() {
        return switch (reason.rank) {
            case PROVEN -> isDisputed() ? PatchRank.DISPUTED : PatchRank.PROVEN;
            case CORRECTS_TESTS ->
                review != null && review.accepts() ? PatchRank.CORRECTS_TESTS : PatchRank.UNCONFIRMED_CORRECTION;
            default -> reason.rank;
        };
    }

    boolean isProven() {
        return rank() == PatchRank.PROVEN;
    }

    boolean weakensCheck() {
        return reason == ProofReason.CHANGES_TESTS || reason == ProofReason.WEAKENS_CHECK;
    }

    boolean has(Review.Result result) {
        return review != null && review.result() == result;
    }

    boolean isDisputed() {
        return has(Review.Result.OBJECTED);
    }

    /** What the runs have shown. */
    String clause() {
        return reason.clause(detail);
    }

    /** The reviewer's objection, or else what the runs have shown. */
    String summary() {
        return review != null && isDisputed()
                ? "the reviewer objects: " + review.reason().replaceFirst("\\.$", "")
                : clause();
    }

    /** @param expectations the changed lines of existing tests; empty: there are none */
    Proof proof(String expectations) {
        var message = (isProven() ? "Proven" : "Not proven")
                + (has(Review.Result.UNANSWERED) ? (isProven() ? ", but" : ", and") + " not reviewed: " : ": ")
                + summary() + "." + (isDisputed() ? " Apart from that, " + clause() + "." : "")
                + (has(Review.Result.NEEDS_NO_TEST) && reason.asksForTest()
                        ? " The reviewer agrees that it needs no test."
                        : "");
        return new Proof(isProven(), rank() == PatchRank.DISPUTED ? REVIEWER_OBJECTS : EnumNames.pascal(reason),
                message, tests, review == null ? null : review.word(), expectations.isEmpty() ? null : expectations);
    }
}
