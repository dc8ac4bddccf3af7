package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.List;

/** Says what a vote on patches has not shown about its winner. */
public final class PatchWarnings {
    private PatchWarnings() {}

    public static List<String> of(Task task, Step winner) {
        var warnings = task.spec().checked() ? ofCheck(task, winner) : new ArrayList<String>();
        var vote = task.root().work().proofVote();
        if (vote != null && vote.abstainedJudges() > 0) {
            warnings.add((vote.abstainedJudges() == 1 ? "a judge" : vote.abstainedJudges() + " judges")
                    + " gave no verdict and abstained"
                    + (vote.arbitrary() ? ", so the choice among the patches of the best rank was arbitrary" : "")
                    + "; see swarm decision explain");
        }
        return warnings;
    }

    private static List<String> ofCheck(Task task, Step winner) {
        var warnings = new ArrayList<String>();
        var output = winner.finalOutput();
        var proof = Proofs.ofWinner(task);
        if (output == null || output.patchBytes() == 0) {
            warnings.add(winner.path() + " was chosen, but has changed no file");
        } else if (!output.changedTest().isEmpty()) {
            warnings.add(winner.path() + " removes, skips or changes existing tests in " + output.changedTest()
                    + "; read the patch, or forbid that with --protect");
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
