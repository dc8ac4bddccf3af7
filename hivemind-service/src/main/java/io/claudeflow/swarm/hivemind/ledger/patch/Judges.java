package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.decision.Decision;
import io.claudeflow.swarm.hivemind.decision.Question;
import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import java.util.Objects;

/** What is particular to patches when ballots choose among several finalists. The leader casts these ballots, as the package's documentation describes. */
public final class Judges {
    /** Begins the reason of the ballot of a judge that has failed. */
    public static final String NO_VERDICT = "the judge gave no verdict: ";

    private Judges() {}

    /** Whether models judge when no finalist has a majority. Otherwise equal patches are only counted. */
    public static boolean areWanted(Task task) {
        return PatchSettings.isOn(task, VotingRules.JUDGE, task.spec().usesLlm());
    }

    /** Whether the ballots on the finalists have ended without a choice. */
    static boolean haveAllAbstained(Decision decision) {
        var outcome = decision.outcome();
        return outcome != null && outcome.kind() == Decision.Outcome.Kind.NO_QUORUM
                && decision.question().kind() == Question.Kind.OPTIONS;
    }

    /** What the task keeps of the ballots that have selected its winner. */
    static Step.ProofVote summary(Decision decision) {
        var outcome = Objects.requireNonNull(decision.outcome());
        boolean noVerdict = outcome.reason().equals(PatchVote.NO_VERDICT);
        long failed = decision.ballots().stream().filter(ballot -> ballot.reason().startsWith(NO_VERDICT)).count();
        // A judge that has not answered by the deadline has no ballot.
        int late = noVerdict ? decision.electorate().size() - decision.ballots().size() : 0;
        return new Step.ProofVote((int) failed + late, noVerdict || outcome.isTieBroken());
    }
}
