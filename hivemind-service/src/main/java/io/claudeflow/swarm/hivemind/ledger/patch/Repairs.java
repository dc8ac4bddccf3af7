package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The further rounds of a vote on patches. When no patch has passed its check, the candidates continue their conversations with the output of their
 * own checks. When patches have passed but none is proven, their candidates are asked once for a test. Pure.
 */
public final class Repairs {
    private static final int DEFAULT_LIMIT = 2;
    private static final Step.End OUTDATED = new Step.End(Step.End.Kind.SKIPPED, null, false,
            "it was about the patch of an earlier round");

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

    /**
     * The candidates of the next round, each with its last patch recorded. Call it when no step is open. Empty: the vote can take place.
     *
     * @param time logged milliseconds
     */
    public static List<Step> next(Task task, int limit, long time) {
        var all = candidates(task).toList();
        var failed = all.stream().filter(step -> !PatchVote.passed(task, step.path())).toList();
        var proofs = new Proofs(task);
        if (proofs.anyProven()) {
            return List.of();
        }
        if (all.stream().noneMatch(step -> testRequest(step).isPresent())) {
            var asked = all.stream()
                    .filter(_ -> mayAskForTests(task, time))
                    .flatMap(step -> askForTest(task, step, proofs, limit).stream())
                    .toList();
            return asked.isEmpty() && failed.size() < all.size()
                    ? List.of()
                    : Stream.concat(asked.stream(), repairs(task, failed, limit).stream()).toList();
        }
        var broken = all.stream()
                .filter(step -> testRequest(step).isPresent() && !withdrawsTest(step)
                        && isWorse(proofs.verdicts().get(step.path())))
                .toList();
        var repairs = repairs(task, broken, limit);
        // A patch that has passed is not lost because its candidate was asked for a test.
        return repairs.isEmpty() && !Proofs.required(task)
                ? broken.stream()
                        .map(step -> again(step, failure(task, step, proofs), Step.FailedPatch.Next.WITHDRAW_TEST))
                        .toList()
                : repairs;
    }

    /** The runs with only the tests of these candidates, ended so that they do not count for the next patches. */
    public static List<Step> outdatedProofs(Task task, List<Step> candidates) {
        return candidates.stream()
                .flatMap(step -> Stream.ofNullable(task.step(Proofs.runOf(step.path()))))
                .map(run -> run.reset(false).ended(OUTDATED))
                .toList();
    }

    /** A candidate that has repeated an earlier patch gets no further round. */
    private static List<Step> repairs(Task task, List<Step> failed, int limit) {
        var next = new ArrayList<Step>();
        for (var step : failed) {
            var check = PatchVote.check(task, step.path());
            var last = check == null || check.failure() == null ? null : check.last();
            if (last != null && !last.failure().isEmpty() && mayGoOn(step, limit)
                    && step.work()
                            .failedPatches()
                            .stream()
                            .noneMatch(earlier -> earlier.content().equals(patch(step)))) {
                next.add(again(step, last.failure(), Step.FailedPatch.Next.REPAIR));
            }
        }
        return next;
    }

    /** The number of the attempt makes each request unique. */
    private static Optional<Step> askForTest(Task task, Step step, Proofs proofs, int limit) {
        var verdict = proofs.verdicts().get(step.path());
        var check = PatchVote.check(task, step.path());
        return verdict == null || check == null || !verdict.reason().asksForTest() || !mayGoOn(step, limit)
                ? Optional.empty()
                : Optional.of(again(step, "attempt " + check.begun() + " has passed, but " + verdict.clause(),
                        Step.FailedPatch.Next.ADD_TEST));
    }

    private static boolean mayGoOn(Step step, int limit) {
        return step.checkpoint() != null && step.work().failedPatches().size() < limit;
    }

    private static String patch(Step step) {
        return PatchVote.content(step.finalOutput(), "", false);
    }

    /** Whether a patch that was unproven has become one that fails, weakens tests or changes nothing. */
    private static boolean isWorse(Proofs.@Nullable Verdict verdict) {
        return verdict == null || verdict.reason().rank.compareTo(PatchRank.UNPROVEN) > 0;
    }

    /** No test can prove anything after a failing baseline. A round that may outlast the task's deadline would put a patch at risk that has passed. */
    private static boolean mayAskForTests(Task task, long time) {
        var baseline = PatchVote.current(task, StepKey.BASELINE);
        return baseline != null && Objects.equals(baseline.exitCode(), 0)
                && (Proofs.required(task) || task.birth().deadline() - time > 2 * (time - task.birth().time()));
    }

    private static String failure(Task task, Step step, Proofs proofs) {
        var verdict = proofs.verdicts().get(step.path());
        if (verdict != null) {
            return "it has passed, but " + verdict.clause();
        }
        var end = Objects.requireNonNullElse(PatchVote.check(task, step.path()), step).end();
        return end == null ? "" : end.message();
    }

    private static Step again(Step step, String failure, Step.FailedPatch.Next next) {
        var rounds = Stream.concat(step.work().failedPatches().stream(),
                Stream.of(new Step.FailedPatch(patch(step), failure, next)));
        return step.reset(true).with(step.work().with(rounds.toList()));
    }

    /** Why a candidate was asked for a test in this vote; empty: it was not. */
    public static Optional<String> testRequest(Step candidate) {
        return candidate.work()
                .failedPatches()
                .stream()
                .filter(round -> round.next() == Step.FailedPatch.Next.ADD_TEST)
                .map(Step.FailedPatch::failure)
                .findFirst();
    }

    /** Whether a candidate returns to the patch that it had before it was asked for a test. */
    public static boolean withdrawsTest(Step candidate) {
        return isIn(candidate, Step.FailedPatch.Next.WITHDRAW_TEST);
    }

    private static boolean isIn(Step candidate, Step.FailedPatch.Next round) {
        var earlier = candidate.work().failedPatches();
        return !earlier.isEmpty() && earlier.getLast().next() == round;
    }

    /** What a candidate is told of its check in a repair; empty: this round is none. The number of the attempt makes each text unique. */
    public static String checkReport(Task task, Step candidate) {
        var check = !isIn(candidate, Step.FailedPatch.Next.REPAIR)
                ? null
                : task.step(candidate.path().replace(StepKey.CANDIDATE, StepKey.CHECK));
        return check == null
                ? ""
                : (check.resultOrEmpty().isEmpty() ? check.failure() : check.resultOrEmpty()) + "\n(This was attempt "
                        + check.begun()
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
