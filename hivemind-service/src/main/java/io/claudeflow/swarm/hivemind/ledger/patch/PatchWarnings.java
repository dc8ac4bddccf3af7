package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.List;

/** What a vote on patches does not show about its winner. Pure. */
public final class PatchWarnings {

    private PatchWarnings() {}

    public static List<String> of(Task task, Step winner) {
        var warnings = new ArrayList<String>();
        if (task.spec().checked()) {
            warnings.addAll(ofPatch(task, winner));
            warnings.addAll(ofBaseline(task));
        }
        var vote = task.root().work().proofVote();
        if (vote != null && vote.abstainedJudges() > 0) {
            warnings.add((vote.abstainedJudges() == 1 ? "a judge" : vote.abstainedJudges() + " judges")
                    + " gave no verdict and abstained"
                    + (vote.arbitrary() ? ", so the choice among the patches of the best rank was arbitrary" : "")
                    + "; see swarm decision explain");
        }
        return warnings;
    }

    private static List<String> ofPatch(Task task, Step winner) {
        var warnings = new ArrayList<String>();
        var output = winner.finalOutput();
        var proof = Proofs.ofWinner(task);
        if (output == null || output.patchBytes() == 0) {
            warnings.add(winner.path() + " was chosen, but has changed no file");
        } else if (!output.changedTest().isEmpty()) {
            warnings.add(winner.path() + " removes, skips or changes existing tests in " + output.changedTest()
                    + "; read the patch, or forbid that with --protect");
        } else if (proof != null && !proof.proven() && PatchVote.wantsBaseline(task)) {
            warnings.add(proof.message());
        }
        if (Repairs.withdrawsTest(winner)) {
            warnings.add(winner.path()
                    + " was asked for a test, but that round gave no better patch, so its earlier patch counts; see swarm decision explain");
        }
        var last = task.step(winner.path().replace(StepKey.CANDIDATE, StepKey.INVALID));
        if (last != null && StepTrait.INCOMPLETE.holds(last)) {
            warnings.add(
                    "it is unknown whether the check tests the patch, because it could not run to its end with the changed files made invalid");
        }
        return warnings;
    }

    private static List<String> ofBaseline(Task task) {
        var baseline = PatchVote.current(task, StepKey.BASELINE);
        if (baseline == null) {
            return PatchVote.wantsBaseline(task)
                    ? List.of(
                            "the check did not run on the unchanged inputs, and changed tests did not count against a patch, because a replica of the hive-mind was away or of an older release")
                    : List.of();
        }
        if (baseline.exitCode() == null) {
            return List.of("the check did not run on the unchanged inputs: " + baseline.failure());
        }
        // An agent of release 0.4.0 reports no finding, and warns of a baseline that passes itself.
        return !Proofs.apply(task) && Proofs.tests(baseline).finding() == TestFinding.CHECK_PASSED
                ? List.of(
                        "the check has passed before any change, and no patch could be proven, because a replica of the hive-mind was away or of an older release")
                : List.of();
    }
}
