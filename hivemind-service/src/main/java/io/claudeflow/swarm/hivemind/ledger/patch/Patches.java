package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.Comparator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Tells equal patches from different ones, and orders them. The texts of this class are stored codes, which must never change. */
public final class Patches {
    private static final String CHANGES_TESTS = "changes tests ";
    private static final String UNCHANGED = "no changes ";
    /** The order of the finalists, of which the first wins a tie: by their rank before any proof, then by size, then by digest. */
    static final Comparator<Question.Option> TIE_ORDER = Comparator
            .comparing((Question.Option option) -> rankBeforeProof(option.content()))
            .thenComparing(Question.Option::content);

    private Patches() {}

    /** Returns a text that is the same for equal patches. Candidates that have changed no file are compared by their answers. */
    static String identity(@Nullable StepOutput output, String answer) {
        if (output == null || output.patchBytes() <= 0) {
            return UNCHANGED + answer;
        }
        return output.pieces(DataPiece.Kind.CHANGES)
                .findFirst()
                .map(changes -> String.format(Locale.ROOT, "%012d bytes %s", output.patchBytes(), changes.digest()))
                .orElse(UNCHANGED + answer);
    }

    static String identity(Step candidate) {
        return identity(candidate.finalOutput(), candidate.resultOrEmpty());
    }

    /** Returns the content of a patch's option in the decision. It is the patch's identity, with a mark if the patch changes existing tests. */
    public static String content(@Nullable StepOutput output, String answerDigest, VotingRules rules) {
        var identity = identity(output, answerDigest);
        return output == null || output.changedTest().isEmpty() || identity.startsWith(UNCHANGED)
                || OlderVotes.lacksBaseline(rules) ? identity : CHANGES_TESTS + identity;
    }

    static PatchRank rankBeforeProof(String content) {
        return content.startsWith(UNCHANGED)
                ? PatchRank.UNCHANGED
                : content.startsWith(CHANGES_TESTS) ? PatchRank.WEAKENS_CHECK : PatchRank.UNPROVEN;
    }
}
