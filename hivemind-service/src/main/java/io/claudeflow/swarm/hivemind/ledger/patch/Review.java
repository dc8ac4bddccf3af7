package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a model has said about a patch. The message of the review's step stores it, in the form of {@link #stored}.
 *
 * @param reason the model's words, or why it has not answered
 */
public record Review(Result result, String reason) {
    private static final String SEPARATOR = ": ";
    private static final int MAX_REASON_BYTES = 600;

    /** The names, in Pascal case, are stored. */
    public enum Result {
        ACCEPTED,
        /** The reviewer accepts the patch, and agrees that no test could show its effect. */
        NEEDS_NO_TEST,
        /** The reviewer accepts the patch, and agrees that the request asks for the removal or the change of the check that the swarm has found. */
        REQUESTED,
        OBJECTED,
        UNANSWERED
    }

    public Review {
        reason = Excerpts.line(reason, MAX_REASON_BYTES);
    }

    public String stored() {
        return EnumNames.pascal(result) + SEPARATOR + reason;
    }

    /** Returns null if the step has not ended. */
    static @Nullable Review of(Step step) {
        var end = step.end();
        if (end == null) {
            return null;
        }
        var parts = end.message().split(SEPARATOR, 2);
        return Arrays.stream(Result.values())
                .filter(result -> step.hasCompleted() && parts.length == 2
                        && EnumNames.pascal(result).equals(parts[0]))
                .map(result -> new Review(result, parts[1]))
                .findFirst()
                .orElse(new Review(Result.UNANSWERED, end.message()));
    }

    boolean accepts() {
        return result == Result.ACCEPTED || result == Result.NEEDS_NO_TEST || result == Result.REQUESTED;
    }

    /** The word in {@link Proof#review}. */
    String word() {
        return accepts() ? Proof.ACCEPTED : result == Result.OBJECTED ? Proof.OBJECTED : Proof.UNANSWERED;
    }
}
