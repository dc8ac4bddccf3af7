package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The further rounds of a vote on patches. When no patch has passed its check, the candidates continue their conversations with the output of their
 * own checks. When patches have passed but none is proven, their candidates are asked once for a test.
 */
public final class Repairs {
    /** Ends the report of a failed check. An agent looks for the whole report in a stored conversation, so this text must not change. */
    private static final String ATTEMPT = "\n(This was attempt %s of the check.)";
    private static final Step.End OUTDATED = new Step.End(Step.End.Kind.SKIPPED, null, false,
            "it was about the patch of an earlier round");

    private Repairs() {}

    /**
     * The candidates of the next round, each with its last patch recorded. Call it when no step is open. Empty: the winner can be chosen.
     *
     * @param all the candidates that may get one
     * @param limit how many further rounds each candidate may have
     * @param time logged milliseconds
     */
    static List<Step> nextRound(Task task, List<Step> all, int limit, long time) {
        var failed = all.stream().filter(step -> !VoteSteps.hasPassed(task, step)).toList();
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
        return repairs.isEmpty() && !PatchSettings.requiresProof(task)
                ? broken.stream()
                        .map(step -> withNextRound(step, failure(task, step, proofs),
                                Step.FailedPatch.Next.WITHDRAW_TEST))
                        .toList()
                : repairs;
    }

    /** Says why these candidates begin a further round. */
    static String announcement(List<Step> round) {
        var earlier = round.stream()
                .map(step -> step.work().failedPatches())
                .max(Comparator.comparing(patches -> patches.getLast().next()))
                .orElseThrow();
        var why = switch (earlier.getLast().next()) {
            case REPAIR -> testRequest(round.getFirst()).isEmpty()
                    ? "no patch has passed the check"
                    : "patches with new tests have failed the check";
            case ADD_TEST -> "no patch is proven";
            case WITHDRAW_TEST -> "candidates return to the patches that had passed";
        };
        return why + ", so round " + (earlier.size() + 1) + " begins";
    }

    /** The runs with only the tests of these candidates, ended so that they do not count for the next patches. */
    static List<Step> outdatedProofs(Task task, List<Step> candidates) {
        return candidates.stream()
                .flatMap(step -> Stream.ofNullable(task.step(VoteSteps.pathOf(StepKey.PROOF, step.path()))))
                .map(run -> run.reset(false).ended(OUTDATED))
                .toList();
    }

    /** A candidate that has repeated an earlier patch, or has given up, gets no further round. */
    private static List<Step> repairs(Task task, List<Step> failed, int limit) {
        var next = new ArrayList<Step>();
        for (var step : failed) {
            var check = VoteSteps.check(task, step);
            var last = check == null || check.failure() == null ? null : check.last();
            if (last != null && !last.failure().isEmpty() && hasRoundLeft(step, limit)
                    && !VoteSteps.hasGivenUp(task, step) && step.work()
                            .failedPatches()
                            .stream()
                            .noneMatch(earlier -> earlier.content().equals(patch(step)))) {
                next.add(withNextRound(Progress.withBestRound(task, step), last.failure(),
                        Step.FailedPatch.Next.REPAIR));
            }
        }
        return next;
    }

    /** The request names the attempt of the check, so that it differs from every earlier request. */
    private static Optional<Step> askForTest(Task task, Step step, Proofs proofs, int limit) {
        var verdict = proofs.verdicts().get(step.path());
        var check = VoteSteps.check(task, step);
        return verdict == null || check == null || !verdict.reason().asksForTest() || !hasRoundLeft(step, limit)
                ? Optional.empty()
                : Optional.of(withNextRound(step, "attempt " + check.begun() + " has passed, but " + verdict.clause(),
                        Step.FailedPatch.Next.ADD_TEST));
    }

    private static boolean hasRoundLeft(Step step, int limit) {
        return step.checkpoint() != null && step.work().failedPatches().size() < limit;
    }

    private static String patch(Step step) {
        return Patches.identity(step.finalOutput(), "");
    }

    /** Whether a patch that was unproven has become one that fails, weakens the check or changes nothing. */
    private static boolean isWorse(@Nullable Verdict verdict) {
        return verdict == null || verdict.rank().compareTo(PatchRank.UNPROVEN) > 0;
    }

    /** No test can prove anything after a failing baseline. A round that may outlast the task's deadline would put a patch at risk that has passed. */
    private static boolean mayAskForTests(Task task, long time) {
        return VoteSteps.hasBaselinePassed(task)
                && (PatchSettings.requiresProof(task)
                        || task.birth().deadline() - time > 2 * (time - task.birth().time()));
    }

    private static String failure(Task task, Step step, Proofs proofs) {
        var verdict = proofs.verdicts().get(step.path());
        if (verdict != null) {
            return "it has passed, but " + verdict.clause();
        }
        var end = Objects.requireNonNullElse(VoteSteps.check(task, step), step).end();
        return end == null ? "" : end.message();
    }

    private static Step withNextRound(Step step, String failure, Step.FailedPatch.Next next) {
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

    /** What a candidate is told of its check; empty if this round is not a repair. The number of the attempt makes each text unique. */
    public static String checkReport(Task task, Step candidate) {
        var check = !isIn(candidate, Step.FailedPatch.Next.REPAIR)
                ? null
                : task.step(VoteSteps.pathOf(StepKey.CHECK, candidate.path()));
        return check == null
                ? ""
                : (check.resultOrEmpty().isEmpty() ? check.failure() : check.resultOrEmpty())
                        + ATTEMPT.formatted(check.begun());
    }

    /** The number of rounds that have begun. */
    static int rounds(Task task) {
        return 1 + VoteSteps.candidates(task)
                .stream()
                .mapToInt(step -> step.work().failedPatches().size())
                .max()
                .orElse(0);
    }
}
