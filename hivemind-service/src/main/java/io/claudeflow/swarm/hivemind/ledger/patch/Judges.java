package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.decision.Decision;
import io.claudeflow.swarm.hivemind.decision.Question;
import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import java.util.Objects;

/** What is particular to patches when ballots choose among several finalists. The leader casts these ballots, as the package's documentation describes. */
public final class Judges {
    /** Ends the id of the ballot of a judge that has failed. It is a stored code. */
    public static final String FAILED = "/NoVerdict";

    private Judges() {}

    /** Whether models judge when no finalist has a majority. Otherwise equal patches are only counted. */
    public static boolean areWanted(Task task) {
        return PatchSettings.isOn(task, VotingRules.JUDGE, task.spec().usesLlm());
    }

    /** What a judge reads of an option. For a patch, that is its candidate's answer and its diff. */
    public static String text(Task task, Question.Option option) {
        var step = task.spec().votesOnPatches() ? task.step(option.name()) : null;
        var output = step == null ? null : step.finalOutput();
        return step == null || output == null
                ? option.content()
                : step.resultOrEmpty() + "\n\n"
                        + (output.patchBytes() == 0 ? "It has changed no file." : output.patch());
    }

    /** Whether an option is a patch of which the ledger has only the beginning. */
    public static boolean isCut(Task task, Question.Option option) {
        var step = task.spec().votesOnPatches() ? task.step(option.name()) : null;
        var output = step == null ? null : step.finalOutput();
        return output != null && output.patchBytes() > OutputLimits.MAX_PATCH_CHARS;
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
        long failed = decision.ballots()
                .stream()
                .filter(ballot -> ballot.id().endsWith(FAILED) || OlderVotes.isOfFailedJudge(ballot))
                .count();
        // A judge that has not answered by the deadline has no ballot.
        int late = noVerdict ? decision.electorate().size() - decision.ballots().size() : 0;
        return new Step.ProofVote((int) failed + late, noVerdict || outcome.isTieBroken());
    }
}
