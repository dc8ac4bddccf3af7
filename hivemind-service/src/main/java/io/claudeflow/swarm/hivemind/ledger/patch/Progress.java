package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which failed patch of a vote has come furthest. A patch is progress if its check has fewer findings than the baseline and than the progress before it,
 * and if it does not weaken the check. A count alone proves nothing, because a checker that stops early also has few findings. In doubt, a review
 * decides. A patch whose doubt no review has answered counts too, but later patches need not beat its count.
 */
public final class Progress {
    /** A failure with more findings than this is not asked to be fixed with a small change. */
    private static final int MAX_SMALL_FINDINGS = 10;

    private Progress() {}

    /**
     * A patch that has failed the check with fewer findings than the baseline.
     *
     * @param doubt why the count may be too low, in words that continue "because"; empty: the count is believed
     */
    record Attempt(Step candidate, Step check, int findings, String doubt) {}

    /**
     * @param best null: no patch is progress
     * @param bar the count that a further patch has to beat
     */
    private record Standing(@Nullable Attempt best, int bar) {}

    /** The candidate whose stored changes that candidate begins with. Empty: it begins with the unchanged inputs. */
    public static Optional<Step> handedOn(Task task, String path) {
        return path.startsWith(StepKey.CANDIDATE) && handsFilesOn(task)
                ? before(task, path).map(Attempt::candidate).or(() -> mergeBefore(task, path))
                : Optional.empty();
    }

    /** The merged parts are handed on whatever their count is, because one part's mistake must not lose the work of the others. */
    private static Optional<Step> mergeBefore(Task task, String path) {
        return Optional.ofNullable(VoteSteps.current(task, Division.MERGE))
                .filter(merge -> Division.isDivided(task) && !path.equals(Division.MERGE) && merge.hasCompleted()
                        && !VoteSteps.hasGivenUp(task, merge));
    }

    /** Whether the work of a model that the budget stops is worth a check, because the vote can tell how far that work has come. */
    public static boolean handsFilesOn(Task task) {
        return PatchSettings.takesTurns(task) && task.spec().usesLlm() && baselineCount(task) > 0;
    }

    /** The step with the latest failed check of the files that a model begins with. Empty: there is none. */
    public static Optional<String> failedCheck(Task task, Step step) {
        var candidate = Repairs.checkReport(task, step).isEmpty() ? handedOn(task, step.path()) : Optional.of(step);
        return Optional.of(candidate.map(one -> VoteSteps.pathOf(StepKey.CHECK, one.path())).orElse(StepKey.BASELINE))
                .filter(path -> findings(task.step(path)).isPresent())
                .filter(path -> !Objects.equals(Objects.requireNonNull(task.step(path)).exitCode(), 0));
    }

    public static boolean isWideFailure(Task task) {
        return baselineCount(task) > MAX_SMALL_FINDINGS;
    }

    /** The best progress of the whole vote. */
    static Optional<Attempt> best(Task task) {
        return Optional.ofNullable(standing(task, Integer.MAX_VALUE).best());
    }

    /** The best progress of the candidates before that one. */
    private static Optional<Attempt> before(Task task, String candidate) {
        return Optional.ofNullable(standing(task, VoteSteps.number(candidate)).best());
    }

    /** Whether only a review can tell if that candidate has made progress. A higher count may show that the checker had stopped early before. */
    static boolean needsReview(Task task, Step candidate) {
        int bar = standing(task, VoteSteps.number(candidate.path())).bar();
        return !Division.isMerge(task, candidate.path()) && review(task, candidate) == null && attempt(task, candidate)
                .filter(attempt -> attempt.findings() > bar || attempt.findings() < bar && !attempt.doubt().isEmpty())
                .isPresent();
    }

    private static Standing standing(Task task, int candidates) {
        var standing = new Standing(null, baselineCount(task));
        for (int number = 0; number < Math.min(candidates, StepModels.candidates(task)); number++) {
            var candidate = VoteSteps.current(task, StepKey.CANDIDATE + number);
            var attempt = candidate == null ? null : attempt(task, candidate).orElse(null);
            if (attempt != null) {
                standing = after(standing, attempt, review(task, attempt.candidate()));
            }
        }
        return standing;
    }

    private static Standing after(Standing standing, Attempt attempt, @Nullable Review review) {
        if (review != null && review.accepts()) {
            return new Standing(new Attempt(attempt.candidate(), attempt.check(), attempt.findings(), ""),
                    attempt.findings());
        }
        if (attempt.findings() >= standing.bar() || review != null && review.result() == Review.Result.OBJECTED) {
            return standing;
        }
        return new Standing(attempt, attempt.doubt().isEmpty() ? attempt.findings() : standing.bar());
    }

    static Optional<Attempt> attempt(Task task, Step candidate) {
        var patch = candidate.hasCompleted() ? candidate.finalOutput() : null;
        var check = VoteSteps.check(task, candidate);
        var run = check == null || check.hasCompleted() ? null : check.finalOutput();
        var findings = run == null ? null : run.findings();
        if (patch == null || check == null || run == null || findings == null || patch.patchBytes() == 0
                || findings.count() >= baselineCount(task) || run.tests().finding() == TestFinding.CHECK_DISTURBED
                || !weakening(task, candidate).isEmpty()) {
            return Optional.empty();
        }
        var dropped = Objects.toString(patch.tests().droppedCode(), "");
        var doubt = run.tests().finding() == TestFinding.FINDINGS_VANISHED
                ? "findings have vanished from files that the patch has not changed, or the output names no file"
                : "";
        return Optional.of(
                new Attempt(candidate, check, findings.count(), dropped.isEmpty() ? doubt : "the patch " + dropped));
    }

    /** How a patch that has failed weakens the check, in words that continue "the patch". Empty: it does not. */
    private static String weakening(Task task, Step candidate) {
        return Stream.of(candidate, VoteSteps.check(task, candidate))
                .map(step -> step == null ? null : step.finalOutput())
                .filter(Objects::nonNull)
                .map(output -> output.tests().weakening())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** What the findings of a failed check add to the words "its patch has failed the check". Empty: they are unknown or as many as before. */
    static String clause(Task task, Step candidate) {
        int before = baselineCount(task);
        var findings = findings(VoteSteps.check(task, candidate))
                .filter(found -> before > 0 && found.count() != before);
        if (findings.isEmpty()) {
            return "";
        }
        var review = review(task, candidate);
        var weakening = weakening(task, candidate);
        var best = standing(task, VoteSteps.number(candidate.path()) + 1).best();
        return ", whose findings went from " + before + " to " + findings.get().count()
                + (best != null && best.candidate().path().equals(candidate.path()) ? "; this progress is kept" : "")
                + (weakening.isEmpty() ? "" : ", and it " + weakening)
                + (review != null && review.result() == Review.Result.OBJECTED
                        ? ", and the reviewer sees no progress: " + review.reason().replaceFirst("\\.$", "")
                        : "");
    }

    private static @Nullable Review review(Task task, Step candidate) {
        var step = VoteSteps.current(task, VoteSteps.pathOf(StepKey.REVIEW, candidate.path()));
        return step == null ? null : Review.of(step);
    }

    /** 0 if the baseline has not failed, or has named no file. */
    static int baselineCount(Task task) {
        return VoteSteps.hasBaselineFailed(task) ? Division.findings(task).map(Findings::count).orElse(0) : 0;
    }

    static Optional<Findings> findings(@Nullable Step run) {
        return Optional.ofNullable(run).map(Step::finalOutput).map(StepOutput::findings);
    }
}
