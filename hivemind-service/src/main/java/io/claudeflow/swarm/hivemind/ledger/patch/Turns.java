package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The order of work in a vote whose candidates take turns. A turn has the candidate's rounds with their checks, and then the review of its patch. */
final class Turns {
    private final Task task;
    private final Proofs proofs;

    Turns(Task task) {
        this.task = task;
        proofs = new Proofs(task);
    }

    /** The candidates whose turn has begun, in their order. A patch that was kept across a retry has its turn when its check begins. */
    static List<Step> begun(Task task) {
        return VoteSteps.candidates(task)
                .stream()
                .filter(step -> !step.hasCompleted() || !task.spec().checked() || VoteSteps.check(task, step) != null)
                .sorted(Comparator.comparingInt(step -> VoteSteps.number(step.path())))
                .toList();
    }

    /** The candidate that may get a further round. There is none once its review has begun. */
    List<Step> mayRepair() {
        var present = begun(task).getLast();
        return VoteSteps.current(task, VoteSteps.pathOf(StepKey.REVIEW, present.path())) == null
                ? List.of(present)
                : List.of();
    }

    /** The path of the review that has to begin now. Equal patches share one. */
    Optional<String> missingReview() {
        var present = begun(task).getLast();
        var verdict = proofs.verdicts().get(present.path());
        boolean needed = verdict == null
                ? Progress.needsReview(task, present)
                : verdict.review() == null && couldBeTrusted(present, verdict);
        return Optional.of(VoteSteps.pathOf(StepKey.REVIEW, present.path()))
                .filter(_ -> needed && PatchSettings.wantsReview(task));
    }

    /** A task that only has to make its check pass may need a removal of code, but it never asks for a weaker check. */
    private boolean couldBeTrusted(Step candidate, Verdict verdict) {
        return verdict.weakensCheck()
                ? PatchSettings.hasRequest(task) && !OlderVotes.lacksReviewOfRemovals(candidate)
                : verdict.rank() != PatchRank.UNCHANGED;
    }

    /** The candidate whose turn comes next. Empty: the winner can be chosen. */
    Optional<String> next() {
        var begun = begun(task);
        var present = begun.getLast().path();
        if (endsVote(present)) {
            return Optional.empty();
        }
        var passedOver = begun.stream()
                .filter(step -> !Division.isMerge(task, step.path()))
                .filter(step -> task.spec().usesLlm() && (!step.hasCompleted() || VoteSteps.hasGivenUp(task, step)))
                .map(step -> StepModels.of(task, step.path()))
                .toList();
        return IntStream.range(VoteSteps.number(present) + 1, StepModels.candidates(task))
                .mapToObj(number -> StepKey.CANDIDATE + number)
                .filter(path -> !passedOver.contains(StepModels.of(task, path))
                        && (!VoteSteps.isFlaky(task) || StepModels.isLast(task, path)))
                .findFirst();
    }

    private boolean endsVote(String candidate) {
        var verdict = proofs.verdicts().get(candidate);
        if (PatchSettings.requiresProof(task)) {
            // A fix that has to change existing tests can never be proven, so a further candidate would only repeat it.
            return VoteSteps.isFlaky(task) || proofs.isProven(candidate)
                    || verdict != null && !OlderVotes.lacksFindings(task)
                            && (verdict.reason() == ProofReason.CORRECTS_TESTS
                                    || verdict.reason() == ProofReason.AS_REQUESTED)
                            && isGoodEnough(candidate, verdict);
        }
        return verdict != null && isGoodEnough(candidate, verdict);
    }

    private boolean isGoodEnough(String candidate, Verdict verdict) {
        if (verdict.isDisputed()) {
            return false;
        }
        boolean last = StepModels.isLast(task, candidate);
        boolean needsNoTest = verdict.has(Review.Result.NEEDS_NO_TEST) || verdict.has(Review.Result.REQUESTED);
        return switch (verdict.rank()) {
            case PROVEN -> true;
            case CORRECTS_TESTS, UNCONFIRMED_CORRECTION -> last || needsNoTest;
            // Another candidate is worth its price only if it could prove its patch.
            case UNPROVEN -> last && !verdict.reason().asksForTest() || needsNoTest && !VoteSteps.isFlaky(task);
            case UNCHANGED -> Proofs.readsAnswer(task);
            case DISPUTED, WEAKENS_CHECK -> false;
        };
    }

    /** The best patch. Among equals, one without an objection wins, and then the latest, whose candidate knew of the others. */
    Optional<String> winner() {
        return proofs.verdicts()
                .entrySet()
                .stream()
                .min(Map.Entry
                        .<String, Verdict>comparingByValue(
                                Comparator.comparing(Verdict::rank).thenComparing(Verdict::isDisputed))
                        .thenComparingInt(entry -> -VoteSteps.number(entry.getKey())))
                .map(Map.Entry::getKey);
    }

    /**
     * Whether the last turn was cut off, for example by the budget, and only doubtful patches have passed. The task then fails, so that a retry can
     * finish that turn; a decision would be final.
     */
    boolean isUnfinished() {
        return winner().map(proofs.verdicts()::get)
                .filter(best -> best.isDisputed() || best.rank().compareTo(PatchRank.UNPROVEN) > 0)
                .isPresent() && VoteSteps.wasCutOff(task, begun(task).getLast());
    }

    /** The entry of the task's history with which that candidate begins. */
    String announcement(String next) {
        var present = begun(task).getLast();
        return TurnReports.name(task, present.path()) + " did not count, because "
                + TurnReports.whyNot(task, present, proofs) + "; " + TurnReports.name(task, next) + " begins";
    }
}
