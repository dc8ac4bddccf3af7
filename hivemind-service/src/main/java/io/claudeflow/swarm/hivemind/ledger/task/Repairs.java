package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** When no patch has passed its check, the candidates continue their conversations with the output of their own checks. Pure. */
public final class Repairs {
    private static final int DEFAULT_LIMIT = 2;

    private Repairs() {}

    /** The limit for the vote that begins now. A retry that checks stored patches again repeats no conversation unless it asks for that. */
    public static int limit(Task task) {
        var fields = task.spec().consensus().fields();
        var limit = fields.get(TaskScripts.RETRY_REPAIRS);
        if (!task.spec().canRepair() || limit == null && candidates(task).findAny().isPresent()) {
            return 0;
        }
        limit = limit == null ? fields.get(VotingRules.REPAIRS) : limit;
        // A check without a baseline may have side effects, so it runs only once by default.
        return limit != null ? Integer.parseInt(limit) : PatchVote.wantsBaseline(task) ? DEFAULT_LIMIT : 0;
    }

    /** Whether the task has asked for repairs. Its vote then waits until all replicas support them. */
    public static boolean requested(Task task) {
        return task.spec().consensus().fields().containsKey(VotingRules.REPAIRS) && limit(task) > 0;
    }

    /** The candidates of the next round, each with its failed patch recorded. One that has repeated an earlier patch gets no further round. */
    public static List<Step> next(Task task, int limit) {
        var next = new ArrayList<Step>();
        for (var step : candidates(task).toList()) {
            var check = PatchVote.check(task, step.path());
            var last = check == null || check.failure() == null ? null : check.last();
            var patch = PatchVote.content(step.finalOutput(), "", false);
            var earlier = step.work().failedPatches();
            if (last != null && !last.failure().isEmpty() && step.checkpoint() != null && earlier.size() < limit
                    && earlier.stream().noneMatch(failed -> failed.content().equals(patch))) {
                next.add(step.reset(true)
                        .with(step.work()
                                .with(Stream
                                        .concat(earlier.stream(),
                                                Stream.of(new Step.FailedPatch(patch, last.failure())))
                                        .toList())));
            }
        }
        return next;
    }

    /** What a candidate is told of its check in a further round; empty: this is its first round. The number of the attempt makes each text unique. */
    public static String checkReport(Task task, Step candidate) {
        var check = candidate.work().failedPatches().isEmpty()
                ? null
                : task.step(candidate.path().replace(StepKey.CANDIDATE, StepKey.CHECK));
        return check == null
                ? ""
                : (check.said().isEmpty() ? check.failure() : check.said()) + "\n(This was attempt " + check.begun()
                        + " of the check.)";
    }

    /** The number of rounds that have begun. */
    static int rounds(Task task) {
        return 1 + candidates(task).mapToInt(step -> step.work().failedPatches().size()).max().orElse(0);
    }

    private static Stream<Step> candidates(Task task) {
        return task.steps()
                .stream()
                .filter(step -> step.path().startsWith(StepKey.CANDIDATE) && !StepTrait.SKIPPED.holds(step));
    }
}
