package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says what a vote on patches has not shown. */
public final class PatchWarnings {
    private PatchWarnings() {}

    public static List<String> of(Task task, Step winner) {
        var warnings = task.spec().checked() ? ofCheck(task, winner) : new ArrayList<String>();
        var proof = Proofs.ofWinner(task);
        if (proof != null && Proof.distrusts(proof.reason(), proof.review()) && !warnings.contains(proof.message())) {
            warnings.add(proof.message());
        }
        ofReview(task, winner).ifPresent(warnings::add);
        var vote = task.root().work().proofVote();
        if (vote != null && vote.abstainedJudges() > 0) {
            warnings.add((vote.abstainedJudges() == 1 ? "a judge" : vote.abstainedJudges() + " judges")
                    + " gave no verdict and abstained"
                    + (vote.arbitrary() ? ", so the choice among the patches of the best rank was arbitrary" : "")
                    + "; see swarm decision explain");
        }
        return warnings;
    }

    /** The warnings that hold whether or not a patch wins. */
    public static List<String> ofVote(Task task) {
        var warnings = new ArrayList<String>();
        if (VoteSteps.isFlaky(task)) {
            warnings.add(
                    "the check is flaky: without any change, it has failed once and then passed; make it fail reliably, or no patch can be proven");
        }
        var begun = PatchSettings.takesTurns(task) ? Turns.begun(task) : List.<Step>of();
        for (var candidate : begun) {
            if (StepTrait.FAILED.holds(candidate)
                    && (task.winner().isPresent() || !candidate.path().equals(begun.getLast().path()))) {
                warnings.add(TurnReports.name(task, candidate.path()) + " was passed over: " + candidate.failure());
            }
        }
        if (task.phase() == TaskPhase.FAILED && PatchSettings.hasRequest(task) && VoteSteps.hasBaselineFailed(task)
                && VoteSteps.passed(task).isEmpty()) {
            VoteSteps.candidates(task).forEach(step -> passingTest(task, step).ifPresent(warnings::add));
        }
        return warnings;
    }

    /** A patch may do what the prompt asks for, while the check goes on failing for another reason. */
    private static Optional<String> passingTest(Task task, Step candidate) {
        return Optional.ofNullable(VoteSteps.check(task, candidate))
                .map(Step::finalOutput)
                .map(output -> output.tests().passedTest())
                .filter(test -> !test.isEmpty())
                .map(test -> candidate.path() + " adds the test " + test
                        + ", which passes, so the check may fail for a reason that is unrelated to the prompt; to see its patch: swarm task diff "
                        + task.about().name() + " --step " + candidate.path());
    }

    private static Optional<String> ofReview(Task task, Step winner) {
        var verdict = new Proofs(task).verdicts().get(winner.path());
        var review = verdict == null ? null : verdict.review();
        if (review == null) {
            return Optional.empty();
        }
        if (review.result() == Review.Result.UNANSWERED) {
            return Optional.of("the patch is not reviewed, because the reviewer gave no answer: " + review.reason());
        }
        return Optional.of(
                "the reviewer saw only a part of the patch or of the prompt, which is too long; read the patch")
                .filter(_ -> ReviewPrompt.cutsText(task, winner));
    }

    private static List<String> ofCheck(Task task, Step winner) {
        var warnings = new ArrayList<String>();
        var output = winner.finalOutput();
        var proof = Proofs.ofWinner(task);
        if (output == null || output.patchBytes() == 0) {
            warnings.add(winner.path() + " was chosen, but has changed no file");
        } else if (proof == null && !output.changedTest().isEmpty()) {
            warnings.add(winner.path() + " removes, skips or changes existing tests in " + output.changedTest());
        } else if (proof != null && !proof.proven() && PatchSettings.wantsBaseline(task)) {
            warnings.add(proof.message());
        }
        if (Repairs.withdrawsTest(winner)) {
            warnings.add(winner.path()
                    + " was asked for a test, but that round gave no better patch, so its earlier patch counts; see swarm decision explain");
        }
        var last = task.step(VoteSteps.pathOf(StepKey.INVALID, winner.path()));
        if (last != null && StepTrait.INCOMPLETE.holds(last)) {
            warnings.add(
                    "it is unknown whether the check tests the patch, because it could not run to its end with the changed files made invalid");
        }
        var baseline = VoteSteps.current(task, StepKey.BASELINE);
        if (baseline != null && baseline.exitCode() == null) {
            warnings.add("the check did not run on the unchanged inputs: " + baseline.failure());
        } else {
            OlderVotes.warning(task).ifPresent(warnings::add);
        }
        return warnings;
    }
}
