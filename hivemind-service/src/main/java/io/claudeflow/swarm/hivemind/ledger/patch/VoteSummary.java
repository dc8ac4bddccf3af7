package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.decision.Decision;
import io.claudeflow.swarm.hivemind.decision.DecisionTransitions;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The candidates of a task, and who has won, as shown to people. Null: not yet, or none.
 *
 * @param reason continues the words "it has won, because"
 * @param baseline how the check has ended on the unchanged inputs
 * @param proofOutput how the check has ended with only the winner's tests
 */
public record VoteSummary(List<PatchVote.Candidate> candidates, @Nullable String winner, @Nullable String reason,
        @Nullable String baseline, @Nullable String proofOutput) {
    /** @param decision null: the ledger no longer has it */
    public static VoteSummary of(Task task, @Nullable Decision decision) {
        var all = task.steps()
                .stream()
                .filter(step -> step.path().startsWith(StepKey.CANDIDATE) && !StepTrait.SKIPPED.holds(step))
                .toList();
        var passed = all.stream().filter(step -> PatchVote.passed(task, step.path())).toList();
        var winner = passed.stream().filter(step -> won(task, step)).findFirst();
        var proofs = new Proofs(task);
        return new VoteSummary(all.stream().map(step -> PatchVote.candidate(task, step, proofs)).toList(),
                winner.map(Step::path).orElse(null),
                winner.map(step -> reason(task, step, passed, proofs, decision)).orElse(null), PatchVote.baseline(task),
                winner.map(step -> proofs.output(step.path())).filter(text -> !text.isEmpty()).orElse(null));
    }

    /** The same for the description of a pull request. */
    public static HivemindReply.Evidence evidence(Task task, @Nullable Decision decision) {
        var vote = of(task, decision);
        var check = vote.winner() == null ? null : PatchVote.check(task, vote.winner());
        return new HivemindReply.Evidence(Objects.toString(vote.baseline(), ""),
                check == null ? "" : check.resultOrEmpty(),
                vote.reason() == null
                        ? ""
                        : vote.reason() + " (" + PatchVote.counts(task) + ")",
                Objects.toString(vote.proofOutput(), ""));
    }

    private static boolean won(Task task, Step step) {
        var outcome = task.outcome();
        return task.spec().votesOnPatches()
                ? step.isChosen()
                : outcome != null && outcome.phase() == TaskPhase.COMPLETED
                        && step.resultOrEmpty().equals(Objects.toString(outcome.result(), ""));
    }

    private static String reason(Task task, Step winner, List<Step> allPassed, Proofs proofs,
            @Nullable Decision decision) {
        var proven = allPassed.stream().filter(step -> proofs.isProven(step.path())).toList();
        boolean outranks = !proven.isEmpty() && proven.size() < allPassed.size();
        var passed = outranks ? proven : allPassed;
        var verb = outranks ? "had a proven patch" : task.spec().checked() ? "passed the check" : "finished";
        if (passed.size() == 1) {
            return task.step(StepKey.CANDIDATE + 1) == null ? "it " + verb : "it is the only candidate that " + verb;
        }
        long same = passed.stream().filter(step -> content(step).equals(content(winner))).count();
        if (2 * same > passed.size()) {
            return (same == passed.size() ? "all " : same + " of the ") + passed.size() + " candidates that " + verb
                    + " gave this " + (task.spec().votesOnPatches() ? "patch" : "answer");
        }
        var outcome = decision == null ? null : decision.outcome();
        if (decision == null || outcome == null) {
            return "the vote chose it among the " + passed.size() + " candidates that " + verb;
        }
        if (outcome.reason().equals(DecisionTransitions.ONLY_ANSWER)) {
            return "the other candidates that " + verb + " change tests, or no file at all";
        }
        if (outcome.reason().equals(DecisionTransitions.NO_VERDICT)) {
            return "no judge gave a verdict, and an arbitrary choice among the patches of the best rank fell on it";
        }
        if (PatchVote.isArbitrary(outcome)) {
            return task.spec().votesOnPatches()
                    ? "the vote was a tie, and an arbitrary choice among the tied patches fell on it"
                    : "the vote was a tie, which consensus.tieBreak has decided";
        }
        var ballots = decision.ballots()
                .stream()
                .filter(ballot -> ballot.round() == decision.round().number() && !ballot.ranking().isEmpty())
                .toList();
        return "it got "
                + ballots.stream().filter(ballot -> ballot.ranking().getFirst().equals(outcome.option())).count()
                + " of " + ballots.size() + " votes";
    }

    private static String content(Step step) {
        return PatchVote.content(step.finalOutput(), step.resultOrEmpty(), false);
    }
}
