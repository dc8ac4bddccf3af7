package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.voting.Ballot;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The rules of votes that an older release has begun. The log must replay such votes
 * unchanged. A vote gets the baseline, the rank of changed tests and the early stop with feature level 8, repairs with level 9, the proof with level 10,
 * and with level 11 the groups for corrected tests and weakened checks, the second baseline, and the rules for a candidate without a patch.
 */
public final class OlderVotes {
    private OlderVotes() {}

    static boolean lacksBaseline(VotingRules rules) {
        return !rules.hasCheckRules();
    }

    static boolean lacksProof(VotingRules rules) {
        return !rules.usesProof();
    }

    /** This is also true for a task without a vote on patches. */
    static boolean lacksProof(Task task) {
        var root = task.step("");
        return root == null || root.work().proofVote() == null;
    }

    /** This is also true for a task without a vote on patches. */
    static boolean lacksGroups(Task task) {
        var root = task.step("");
        var vote = root == null ? null : root.work().proofVote();
        return vote == null || !vote.usesGroups();
    }

    /** Up to release 0.6.0, no agent looked for dropped code, and a patch that weakens the check had no review. */
    static boolean lacksReviewOfRemovals(Step candidate) {
        return VoteSteps.tests(candidate).droppedCode() == null;
    }

    /** Up to release 0.6.0, no baseline reported findings, and with requireProof every candidate had its turn until a patch was proven. */
    static boolean lacksFindings(Task task) {
        return Division.findings(task).isEmpty();
    }

    /** Without the proof, a patch's rank is known as soon as it has passed, so the options are always the finalists. */
    static List<Question.Option> rankWithoutProof(Task task, List<Question.Option> earlier, Question.Option patch) {
        var options = new TreeSet<>(Patches.TIE_ORDER);
        options.addAll(earlier);
        options.add(patch);
        var best = Patches.rankBeforeProof(options.first().content());
        options.removeIf(option -> task.spec().checked() && Patches.rankBeforeProof(option.content()) != best);
        return List.copyOf(options);
    }

    /** Without the proof, any patch that changes files and leaves the existing tests alone can stop the others. */
    static boolean hasSafeMajority(Task task) {
        var passed = VoteSteps.passed(task);
        var patches = passed.stream()
                .flatMap(step -> Stream.ofNullable(step.finalOutput()))
                .filter(output -> output.changedTest().isEmpty())
                .map(output -> Patches.identity(output, ""))
                .filter(patch -> Patches.rankBeforeProof(patch) == PatchRank.UNPROVEN)
                .toList();
        int voters = VoteSteps.open(task).size() + (task.spec().checked() ? patches.size() : passed.size());
        return patches.stream().anyMatch(patch -> 2 * Collections.frequency(patches, patch) > voters);
    }

    /** Without the proof, a judge that has failed votes for the first patch that it was shown, because the task would fail if all judges abstained. */
    public static List<Integer> choiceOfFailedJudge(VotingRules rules, List<Integer> shown) {
        return lacksProof(rules) ? List.of(Collections.min(shown)) : List.of();
    }

    /** A leader of release 0.5.0 has marked the stored ballot of a judge that has failed only by these words. */
    static boolean isOfFailedJudge(Ballot ballot) {
        return ballot.reason().startsWith("the judge gave no verdict: ");
    }

    /** Says what a checked vote has lacked. An agent of release 0.4.0 reports no finding, and itself warns of a baseline that passes. */
    static Optional<String> warning(Task task) {
        var baseline = VoteSteps.current(task, StepKey.BASELINE);
        var cause = ", because a replica of the hive-mind was away or of an older release";
        if (baseline == null && PatchSettings.wantsBaseline(task)) {
            return Optional.of(
                    "the check did not run on the unchanged inputs, and changed tests did not count against a patch"
                            + cause);
        }
        return baseline != null && lacksProof(task) && VoteSteps.tests(baseline).finding() == TestFinding.CHECK_PASSED
                ? Optional.of("the check has passed before any change, and no patch could be proven" + cause)
                : Optional.empty();
    }
}
