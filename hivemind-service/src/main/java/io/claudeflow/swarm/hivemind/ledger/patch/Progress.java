package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.BestRound;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which failed patch of a vote has come furthest. A patch is progress if its check has fewer findings than the baseline and than the progress before it,
 * and if it does not weaken the check. A count alone proves nothing, because a checker that stops early also has few findings. In doubt, a review
 * decides. A patch whose doubt no review has answered counts too, but later patches need not beat its count.
 *
 * <p>A candidate has up to two such patches: that of its last round, and its {@link BestRound}. No review reads an earlier round, so a doubtful patch
 * does not replace a believed one if either is of an earlier round, unless a review has accepted it.
 */
public final class Progress {
    /** A failure with more findings than this is not asked to be fixed with a small change. */
    private static final int MAX_SMALL_FINDINGS = 10;

    private Progress() {}

    /**
     * A patch that has failed the check with fewer findings than the baseline.
     *
     * @param isEarlier whether a further round of its candidate has begun since
     */
    record Attempt(BestRound round, boolean isEarlier) {
        String candidate() {
            return round.changes().step();
        }

        int findings() {
            return round.findings();
        }

        boolean isBelieved() {
            return round.doubt().isEmpty();
        }

        HandOver handOver() {
            return new HandOver(candidate(), isEarlier ? StepKey.bestRoundOf(candidate()) : candidate(),
                    StepKey.outputOf(VoteSteps.pathOf(StepKey.CHECK, candidate()), round.checkAttempt()),
                    round.checkResult());
        }
    }

    /**
     * The stored changes that a candidate begins with.
     *
     * @param changes their name, as in the option {@code --step}
     * @param failedCheck names the whole output of their check; empty: that check has not failed with findings
     * @param checkResult how their check has failed; empty: it has not
     */
    public record HandOver(String candidate, String changes, String failedCheck, String checkResult) {}

    /**
     * @param best null: no patch is progress
     * @param bar the count that a further patch has to beat
     */
    private record Standing(@Nullable Attempt best, int bar) {}

    /** Empty: that candidate begins with the unchanged inputs. */
    public static Optional<HandOver> handedOn(Task task, String path) {
        return path.startsWith(StepKey.CANDIDATE) && handsFilesOn(task)
                ? disputedBefore(task, path).or(() -> before(task, path).map(Attempt::handOver))
                        .or(() -> mergeBefore(task, path))
                : Optional.empty();
    }

    /** An objection to a wide fix is about a few of its lines. So the latest such patch is handed on, whereas a small fix begins again. */
    private static Optional<HandOver> disputedBefore(Task task, String path) {
        return new Proofs(task).verdicts()
                .entrySet()
                .stream()
                .filter(one -> isWideFailure(task) && one.getValue().isDisputed() && !one.getValue().weakensCheck())
                .map(Map.Entry::getKey)
                .filter(candidate -> VoteSteps.number(candidate) < VoteSteps.number(path))
                .max(Comparator.comparingInt(VoteSteps::number))
                .map(candidate -> new HandOver(candidate, candidate, "", ""));
    }

    /** The merged parts are handed on whatever their count is, because one part's mistake must not lose the work of the others. */
    private static Optional<HandOver> mergeBefore(Task task, String path) {
        var merge = VoteSteps.current(task, Division.MERGE);
        if (merge == null || !Division.isDivided(task) || path.equals(Division.MERGE) || !merge.hasCompleted()
                || VoteSteps.hasGivenUp(task, merge)) {
            return Optional.empty();
        }
        var check = VoteSteps.check(task, merge);
        return Optional.of(new HandOver(merge.path(), merge.path(), failedOutput(check),
                check == null || check.hasCompleted() ? "" : check.resultOrEmpty()));
    }

    /** Whether the work of a model that the budget stops is worth a check, because the vote can tell how far that work has come. */
    public static boolean handsFilesOn(Task task) {
        return PatchSettings.takesTurns(task) && task.spec().usesLlm() && baselineCount(task) > 0;
    }

    /** Names the whole output of the latest failed check of the files that a model begins with. Empty: there is none. */
    public static String failedCheck(Task task, Step step) {
        return Repairs.checkReport(task, step).isEmpty()
                ? handedOn(task, step.path()).map(HandOver::failedCheck)
                        .orElseGet(() -> failedOutput(task.step(StepKey.BASELINE)))
                : failedOutput(task.step(VoteSteps.pathOf(StepKey.CHECK, step.path())));
    }

    private static String failedOutput(@Nullable Step run) {
        return run == null || findings(run).isEmpty() || Objects.equals(run.exitCode(), 0)
                ? ""
                : StepKey.outputOf(run.path(), run.begun());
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

    /** The best progress before that candidate's last round. */
    static Optional<Attempt> beforeLastRound(Task task, Step candidate) {
        return Optional.ofNullable(standingBeforeLastRound(task, candidate).best());
    }

    private static Standing standingBeforeLastRound(Task task, Step candidate) {
        return afterEarlierRounds(task, standing(task, VoteSteps.number(candidate.path())), candidate);
    }

    /** Whether only a review can tell if that candidate has made progress. A higher count may show that the checker had stopped early before. */
    static boolean needsReview(Task task, Step candidate) {
        int bar = standingBeforeLastRound(task, candidate).bar();
        return !Division.isMerge(task, candidate.path()) && review(task, candidate) == null && attempt(task, candidate)
                .filter(attempt -> attempt.findings() > bar || attempt.findings() < bar && !attempt.isBelieved())
                .isPresent();
    }

    /** Returns the candidate with the record of its best round so far. Call it before a further round resets the candidate. */
    static Step withBestRound(Task task, Step candidate) {
        return attempt(task, candidate).filter(last -> outdoes(last, candidate.work().bestRound()))
                .map(last -> candidate.with(candidate.work().withBestRound(last.round())))
                .orElse(candidate);
    }

    /** Whether a candidate's last round is at least as good as its best earlier one, without a review. */
    private static boolean outdoes(Attempt last, @Nullable BestRound earlier) {
        return earlier == null || !earlier.doubt().isEmpty()
                || last.isBelieved() && last.findings() <= earlier.findings();
    }

    private static Standing standing(Task task, int candidates) {
        var standing = new Standing(null, baselineCount(task));
        for (int number = 0; number < Math.min(candidates, StepModels.candidates(task)); number++) {
            var candidate = VoteSteps.current(task, StepKey.CANDIDATE + number);
            if (candidate != null) {
                var earlier = afterEarlierRounds(task, standing, candidate);
                standing = attempt(task, candidate).map(last -> after(earlier, last, review(task, candidate)))
                        .orElse(earlier);
            }
        }
        return standing;
    }

    private static Standing afterEarlierRounds(Task task, Standing standing, Step candidate) {
        var best = candidate.work().bestRound();
        return best == null || attempt(task, candidate).filter(last -> outdoes(last, best)).isPresent()
                ? standing
                : after(standing, new Attempt(best, true), null);
    }

    private static Standing after(Standing standing, Attempt attempt, @Nullable Review review) {
        if (review != null && review.accepts()) {
            return new Standing(new Attempt(attempt.round().believed(), attempt.isEarlier()), attempt.findings());
        }
        var best = standing.best();
        if (attempt.findings() >= standing.bar() || review != null && review.result() == Review.Result.OBJECTED
                || best != null && best.isBelieved() && !attempt.isBelieved()
                        && (best.isEarlier() || attempt.isEarlier())) {
            return standing;
        }
        return new Standing(attempt, attempt.isBelieved() ? attempt.findings() : standing.bar());
    }

    /** The last round of that candidate. Empty: it has not been checked, or cannot be progress. */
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
        return patch.pieces(DataPiece.Kind.CHANGES)
                .findFirst()
                .map(changes -> new Attempt(new BestRound(changes, check.begun(), check.resultOrEmpty(),
                        findings.count(), dropped.isEmpty() ? doubt : "the patch " + dropped), false));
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
        return ", whose findings went from " + before + " to " + findings.get().count()
                + (kept(task, candidate).filter(best -> !best.isEarlier()).isPresent() ? "; this progress is kept" : "")
                + (weakening.isEmpty() ? "" : ", and it " + weakening)
                + (review != null && review.result() == Review.Result.OBJECTED
                        ? ", and the reviewer sees no progress: " + review.reason().replaceFirst("\\.$", "")
                        : "");
    }

    /** Says that an earlier round of that candidate is the best progress so far, in words that can follow a semicolon. */
    static Optional<String> keptRound(Task task, Step candidate) {
        return kept(task, candidate).filter(Attempt::isEarlier)
                .map(best -> "an earlier round took the findings from " + baselineCount(task) + " to " + best.findings()
                        + ", and that progress is kept");
    }

    private static Optional<Attempt> kept(Task task, Step candidate) {
        return Optional.ofNullable(standing(task, VoteSteps.number(candidate.path()) + 1).best())
                .filter(best -> best.candidate().equals(candidate.path()));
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
