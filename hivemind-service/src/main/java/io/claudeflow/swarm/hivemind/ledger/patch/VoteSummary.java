package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.DecisionTransitions;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The candidates of a task, and who has won, as shown to people. A component is null while it is unknown. Votes on answers use it too.
 *
 * @param reason continues the words "it has won, because"
 * @param baseline how the check has ended on the unchanged inputs
 * @param proofOutput how the check has ended with only the winner's tests
 * @param inTurn true if the candidates take turns, so that those whose turn has not come are missing; otherwise null
 * @param findings the number of lines in the baseline's output that name a file of the inputs
 * @param filesWithFindings the number of files that these lines name
 * @param unfinished the best patch of a task that has ended without a winner
 */
public record VoteSummary(List<Candidate> candidates, @Nullable String winner, @Nullable String reason,
        @Nullable String baseline, @Nullable String proofOutput, @Nullable Boolean inTurn,
        @Nullable Integer findings, @Nullable Integer filesWithFindings, @Nullable UnfinishedPatch unfinished) {
    private static final int MAX_ANSWER_BYTES = 4 << 10;
    private static final int MAX_QUOTED_BYTES = 700;

    /**
     * How a candidate has fared.
     *
     * @param check passed or failed; null if no check of its patch has ended
     * @param message why the candidate or its check has failed
     * @param phase the phase of its check, or its own phase until it has a check
     * @param failedRounds why each earlier round did not count; null if it has had only one round
     * @param proof null if it has not passed, its proof or its review has not ended, or the vote does not use the proof
     * @param model null if the task names no models
     * @param answer what it has said instead of changing a file; null if it has changed one, or has not ended
     * @param whyNot why it did not count, if the candidates take turns and its turn is over; it continues the word "because"
     * @param reviewer the model that reviews or has reviewed its patch, or an empty text for the agent's own; null if it has not passed, or no review has begun
     * @param findings the number of findings in the output of its last check, if that has failed
     */
    public record Candidate(String name, @Nullable String agent, long patchBytes, @Nullable String check,
            @Nullable String message, @Nullable String changedTest, String phase,
            @Nullable List<String> failedRounds, @Nullable Proof proof, @Nullable String model,
            @Nullable String answer, @Nullable String whyNot, @Nullable String reviewer, @Nullable Integer findings) {}

    /** @param decision null if the ledger no longer has it */
    public static VoteSummary of(Task task, @Nullable Decision decision) {
        var all = VoteSteps.candidates(task);
        var passed = all.stream().filter(step -> VoteSteps.hasPassed(task, step)).toList();
        var winner = passed.stream().filter(step -> hasWon(task, step)).findFirst();
        var proofs = new Proofs(task);
        var findings = Progress.findings(VoteSteps.current(task, StepKey.BASELINE));
        return new VoteSummary(all.stream().map(step -> candidate(task, step, proofs)).toList(),
                winner.map(Step::path).orElse(null),
                winner.map(step -> reason(task, step, passed, proofs, decision)).orElse(null),
                VoteSteps.baselineOutput(task),
                winner.map(proofs::output).filter(text -> !text.isEmpty()).orElse(null),
                PatchSettings.takesTurns(task) ? Boolean.TRUE : null,
                findings.map(Findings::count).orElse(null), findings.map(Findings::files).orElse(null),
                UnfinishedPatch.of(task));
    }

    /** The evidence for the description of a pull request. */
    public static HivemindReply.Evidence evidence(Task task, @Nullable Decision decision) {
        var vote = of(task, decision);
        var check = vote.winner() == null
                ? null
                : VoteSteps.current(task, VoteSteps.pathOf(StepKey.CHECK, vote.winner()));
        return new HivemindReply.Evidence(Objects.toString(vote.baseline(), ""),
                check == null ? "" : check.resultOrEmpty(),
                vote.reason() == null
                        ? ""
                        : vote.reason() + " (" + counts(task) + ")",
                Objects.toString(vote.proofOutput(), ""),
                vote.winner() == null ? "" : StepModels.of(task, vote.winner()),
                vote.winner() != null && Division.isMerge(task, vote.winner()));
    }

    private static boolean hasWon(Task task, Step step) {
        var outcome = task.outcome();
        return task.spec().votesOnPatches()
                ? step.isChosen()
                : outcome != null && outcome.phase() == TaskPhase.COMPLETED
                        && step.resultOrEmpty().equals(Objects.toString(outcome.result(), ""));
    }

    private static String reason(Task task, Step winner, List<Step> allPassed, Proofs proofs,
            @Nullable Decision decision) {
        if (PatchSettings.takesTurns(task) && Turns.begun(task).size() > 1) {
            return allPassed.size() == 1
                    ? "it is the only candidate that " + (task.spec().checked() ? "passed the check" : "finished")
                    : proofs.isProven(winner.path())
                            ? "it is the first candidate with a proven patch"
                            : "it is the latest candidate with a patch of the best rank";
        }
        var proven = allPassed.stream().filter(step -> proofs.isProven(step.path())).toList();
        boolean outranks = !proven.isEmpty() && proven.size() < allPassed.size();
        var passed = outranks ? proven : allPassed;
        var verb = outranks ? "had a proven patch" : task.spec().checked() ? "passed the check" : "finished";
        if (passed.size() == 1) {
            return task.step(StepKey.CANDIDATE + 1) == null ? "it " + verb : "it is the only candidate that " + verb;
        }
        long same = passed.stream().filter(step -> Patches.identity(step).equals(Patches.identity(winner))).count();
        if (2 * same > passed.size()) {
            return (same == passed.size() ? "all " : same + " of the ") + passed.size() + " candidates that " + verb
                    + " gave this " + (task.spec().votesOnPatches() ? "patch" : "answer");
        }
        var outcome = decision == null ? null : decision.outcome();
        if (decision == null || outcome == null) {
            return "the vote chose it among the " + passed.size() + " candidates that " + verb;
        }
        if (outcome.reason().equals(DecisionTransitions.ONLY_ANSWER)) {
            return "the other candidates that " + verb + " have patches of a lower rank";
        }
        if (outcome.reason().equals(PatchVote.NO_VERDICT)) {
            return "no judge gave a verdict, and an arbitrary choice among the patches of the best rank fell on it";
        }
        if (outcome.isTieBroken()) {
            return task.spec().votesOnPatches()
                    ? "the vote was a tie, and an arbitrary choice among the tied patches fell on it"
                    : "the vote was a tie, which consensus.tieBreak has decided";
        }
        var tally = decision.tally();
        return "it got " + decision.supporters(outcome.option()) + " of " + (tally.cast() - tally.abstained())
                + " votes";
    }

    /** Describes every candidate of a vote on patches, including those that have not run since a retry. */
    public static List<Candidate> allCandidates(Task task) {
        var proofs = new Proofs(task);
        return task.spec().votesOnPatches()
                ? task.candidates().stream().map(step -> candidate(task, step, proofs)).toList()
                : List.of();
    }

    private static Candidate candidate(Task task, Step step, Proofs proofs) {
        var check = VoteSteps.check(task, step);
        var end = check == null ? step.end() : check.end();
        var output = step.finalOutput();
        boolean passed = VoteSteps.hasPassed(task, step);
        var model = StepModels.of(task, step.path());
        var review = VoteSteps.pathOf(StepKey.REVIEW, step.path());
        return new Candidate(step.path(), step.assignment() == null ? null : step.assignment().agentName(),
                output == null ? 0 : output.patchBytes(),
                check == null || end == null || end.kind() == Step.End.Kind.CANCELLED
                        ? null
                        : passed ? "passed" : "failed",
                end == null || passed ? null : end.message(),
                output == null || output.changedTest().isEmpty() ? null : output.changedTest(),
                StepSummary.phase(check == null ? step : check).word(),
                step.work().failedPatches().isEmpty()
                        ? null
                        : step.work().failedPatches().stream().map(Step.FailedPatch::failure).toList(),
                proofs.of(step.path()), model.isEmpty() ? null : model,
                VoteSteps.hasGivenUp(task, step) ? Excerpts.head(step.resultOrEmpty(), MAX_ANSWER_BYTES) : null,
                isOver(task, step) && !step.isChosen() ? TurnReports.whyNot(task, step, proofs) : null,
                !passed || VoteSteps.current(task, review) == null ? null : StepModels.of(task, review),
                Progress.findings(check).map(Findings::count).orElse(null));
    }

    /** Whether a candidate has had its turn. */
    private static boolean isOver(Task task, Step candidate) {
        var paths = PatchSettings.takesTurns(task) ? Turns.begun(task).stream().map(Step::path).toList() : List.of();
        int at = paths.indexOf(candidate.path());
        return at >= 0 && (at < paths.size() - 1 || task.winner().isPresent()
                || task.termination() != null && task.termination().kind() == Task.TerminationRequest.Kind.UNDECIDED);
    }

    /** The message of a task whose vote has ended. */
    static String message(Task task) {
        var winner = task.winner();
        if (winner.isPresent()) {
            return label(task, winner.get().path()) + " was chosen; " + counts(task);
        }
        if (PatchSettings.takesTurns(task) && new Turns(task).isUnfinished()) {
            var last = Turns.begun(task).getLast();
            return passes(task) + ", but no patch counts, and " + last.path() + " could not finish: "
                    + (last.hasCompleted() ? "the budget has ended its work" : last.failure());
        }
        var unproven = new Proofs(task).verdicts()
                .entrySet()
                .stream()
                .min(Comparator.comparing(one -> one.getValue().rank()))
                .filter(_ -> PatchSettings.requiresProof(task))
                .map(one -> ", but no patch is proven, and consensus.requireProof demands that; " + one.getKey() + ": "
                        + one.getValue().summary());
        // In turn, the last candidate has the strongest model and knows the most.
        var all = PatchSettings.takesTurns(task) ? allCandidates(task).reversed() : allCandidates(task);
        return passes(task) + unproven.or(() -> all.stream()
                .filter(one -> one.message() != null)
                .findFirst()
                .map(one -> "; " + label(task, one.name()) + (one.answer() == null
                        ? ": " + one.message()
                        : " has changed no file, and says: " + Excerpts.line(one.answer(), MAX_QUOTED_BYTES))))
                .orElse("");
    }

    /** The name of a candidate for people. */
    private static String label(Task task, String candidate) {
        return Division.isMerge(task, candidate) ? StepKey.labelOfMerge(candidate) : candidate;
    }

    /** How many candidates have passed, and how many were stopped. */
    private static String counts(Task task) {
        long stopped = task.steps()
                .stream()
                .filter(step -> !step.path().startsWith(StepKey.INVALID) && !step.path().startsWith(StepKey.PROOF))
                .filter(StepTrait.CANCELLED::holds)
                .count();
        return passes(task) + (stopped == 0 ? "" : ", and " + stopped + (stopped == 1 ? " was" : " were") + " stopped");
    }

    private static String passes(Task task) {
        return VoteSteps.passed(task).size() + " of " + task.candidates().size() + " candidates "
                + (task.spec().checked() ? "passed the check" : "finished")
                + (Repairs.rounds(task) == 1 ? "" : " in " + Repairs.rounds(task) + " rounds");
    }
}
