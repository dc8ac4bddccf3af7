package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which patches of a vote are proven. A patch is proven if the check fails without its fix, and passes with it. If the baseline has passed, this
 * takes one more run of the check for each distinct patch, on the inputs with only the patch's tests.
 */
public final class Proofs {
    private static final int NAMED_FILES = 3;
    /** The parameter with the text of an issue. */
    private static final String ISSUE = "issue";
    private static final String EMPTY_ANSWER = "the baseline may have failed only because the check reads $ANSWER, which is empty there";
    private static final String UNRELATED = ". That does not show that the prompt is met, because the failure may be unrelated to it";

    private final Task task;
    /** The runs with only the tests, by the identity of their patch. Candidates with equal patches share one. */
    private final Map<String, Step> runs = new HashMap<>();
    /** The verdict of each candidate that has passed, by its path and in the order of the candidates. */
    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();

    Proofs(Task task) {
        this.task = task;
        var passed = OlderVotes.lacksProof(task) ? List.<Step>of() : VoteSteps.passed(task);
        var reviews = new HashMap<String, Review>();
        for (var candidate : passed) {
            Optional.ofNullable(VoteSteps.current(task, VoteSteps.pathOf(StepKey.REVIEW, candidate.path())))
                    .map(Review::of)
                    .ifPresent(review -> reviews.putIfAbsent(Patches.identity(candidate), review));
            Optional.ofNullable(VoteSteps.current(task, VoteSteps.pathOf(StepKey.PROOF, candidate.path())))
                    .ifPresent(run -> runs.putIfAbsent(Patches.identity(candidate), run));
        }
        for (var candidate : passed) {
            var review = reviews.get(Patches.identity(candidate));
            verdicts.put(candidate.path(),
                    verdict(candidate, review != null && review.result() == Review.Result.REQUESTED).with(review));
        }
    }

    /** Whether a patch of this task can be proven by a test, so that a model has to be told to add one. */
    public static boolean areSought(Task task) {
        return PatchSettings.wantsBaseline(task) && !OlderVotes.lacksProof(task);
    }

    /** Why no patch can be proven after this baseline, however good the patch is. Only older votes cannot prove one for an issue by its new test. */
    static Optional<String> obstacle(Task task, Step baseline) {
        if (VoteSteps.tests(baseline).finding().isFailure()) {
            return readsAnswer(task)
                    ? Optional.of(EMPTY_ANSWER)
                    : Optional.of("the check fails before any change, which may be unrelated to the issue")
                            .filter(_ -> task.spec().parameters().containsKey(ISSUE)
                                    && OlderVotes.lacksGroups(task));
        }
        return VoteSteps.hasBaselinePassed(task)
                ? Optional.empty()
                : Optional.of(inconclusive("", "the baseline", baseline).clause());
    }

    static boolean readsAnswer(Task task) {
        return task.spec().at(StepKey.BASELINE).script().contains(AgentVariables.ANSWER);
    }

    /** Returns null if no patch has won, or if the vote does not use the proof. */
    public static @Nullable Proof ofWinner(Task task) {
        return OlderVotes.lacksProof(task)
                ? null
                : task.winner().map(winner -> new Proofs(task).of(winner.path())).orElse(null);
    }

    /** Returns null if the candidate has not passed, or if its proof or its review has not ended. */
    @Nullable
    Proof of(String candidate) {
        var verdict = verdicts.get(candidate);
        var review = VoteSteps.current(task, VoteSteps.pathOf(StepKey.REVIEW, candidate));
        return verdict == null || verdict.reason() == ProofReason.PENDING || review != null && review.end() == null
                ? null
                : verdict.proof(VoteSteps.tests(Objects.requireNonNull(task.step(candidate))).expectations());
    }

    Map<String, Verdict> verdicts() {
        return Collections.unmodifiableMap(verdicts);
    }

    boolean isProven(String candidate) {
        return Optional.ofNullable(verdicts.get(candidate)).filter(Verdict::isProven).isPresent();
    }

    /** Whether the check fails without that candidate's fix, whatever the review says. */
    boolean isNoticedByCheck(String candidate) {
        return Optional.ofNullable(verdicts.get(candidate))
                .filter(verdict -> verdict.rank().compareTo(PatchRank.UNPROVEN) < 0)
                .isPresent();
    }

    boolean anyProven() {
        return verdicts.values().stream().anyMatch(Verdict::isProven);
    }

    /** How the check has ended with only that candidate's tests, with its output; empty if there was no such run. */
    String output(Step candidate) {
        var run = runs.get(Patches.identity(candidate));
        return run == null ? "" : run.resultOrEmpty();
    }

    /** The paths of the runs that have to begin: one for each distinct patch that needs a run and has none. */
    List<String> missingRuns() {
        var covered = new HashSet<>(runs.keySet());
        var missing = new ArrayList<String>();
        verdicts.forEach((candidate, verdict) -> {
            if (verdict.reason() == ProofReason.PENDING && covered.add(verdict.patch())) {
                missing.add(VoteSteps.pathOf(StepKey.PROOF, candidate));
            }
        });
        return missing;
    }

    /** What the reviewer has to compare with the request, because the patch is distrusted without its agreement. Empty: there is nothing. */
    String removals(Step candidate) {
        return Stream.of(Optional.of(verdictOfCheck(candidate)).filter(Verdict::weakensCheck), droppedCode(candidate))
                .flatMap(Optional::stream)
                .map(Verdict::clause)
                .collect(Collectors.joining("; and "));
    }

    /** @param requested whether the reviewer agrees that the request asks for the patch's {@link #removals} */
    private Verdict verdict(Step candidate, boolean requested) {
        var verdict = verdictOfCheck(candidate);
        if (!verdict.weakensCheck()) {
            return requested || verdict.reason() == ProofReason.PENDING
                    ? verdict
                    : droppedCode(candidate).orElse(verdict);
        }
        return requested && PatchSettings.hasRequest(task)
                ? new Verdict(verdict.patch(), ProofReason.AS_REQUESTED, verdict.clause(), verdict.tests())
                : verdict;
    }

    private static Optional<Verdict> droppedCode(Step candidate) {
        return Optional.ofNullable(VoteSteps.tests(candidate).droppedCode())
                .filter(loss -> !loss.isEmpty())
                .map(loss -> new Verdict(Patches.identity(candidate), ProofReason.DROPS_CODE, loss, List.of()));
    }

    private Verdict verdictOfCheck(Step candidate) {
        var patch = Patches.identity(candidate);
        var output = candidate.finalOutput();
        if (output == null || output.patchBytes() == 0) {
            return new Verdict(patch, ProofReason.NO_CHANGES);
        }
        var weakening = weakening(candidate);
        if (!output.changedTest().isEmpty()) {
            return weakening.isEmpty()
                    ? verdictOfChangedTests(patch, output)
                    : new Verdict(patch, ProofReason.CHANGES_TESTS, weakening, List.of());
        }
        if (!weakening.isEmpty()) {
            return new Verdict(patch, ProofReason.WEAKENS_CHECK, weakening, List.of());
        }
        var baseline = VoteSteps.current(task, StepKey.BASELINE);
        if (baseline == null) {
            return new Verdict(patch, task.spec().checked() ? ProofReason.NO_BASELINE : ProofReason.NO_CHECK);
        }
        if (VoteSteps.tests(baseline).finding().isFailure()) {
            return verdictAfterFailure(patch, output.tests().finding());
        }
        if (!VoteSteps.hasBaselinePassed(task)) {
            return inconclusive(patch, "the baseline", baseline);
        }
        return switch (output.tests().finding()) {
            case NO_TESTS -> new Verdict(patch, ProofReason.NO_TEST);
            case TESTS_PROTECTED -> new Verdict(patch, ProofReason.TESTS_PROTECTED);
            case ONLY_TESTS -> new Verdict(patch, ProofReason.ONLY_TESTS);
            case INSEPARABLE_TESTS -> new Verdict(patch, ProofReason.INSEPARABLE_TESTS);
            case TESTS_AND_FIX -> verdictOfRun(patch);
            case UNKNOWN, CHECK_PASSED, CHECK_FAILED, CHECK_DISTURBED, CHECK_LACKS_DEPENDENCY, CHECK_LACKS_NETWORK,
                    FINDINGS_VANISHED ->
                inconclusive(patch, "the candidate", candidate);
        };
    }

    /** The candidate's agent sees most ways of weakening a check in the patch, and the check's agent finds the others. */
    private String weakening(Step candidate) {
        return Stream.concat(Stream.of(candidate), Stream.ofNullable(VoteSteps.check(task, candidate)))
                .map(step -> VoteSteps.tests(step).weakening())
                .filter(text -> !text.isEmpty() && !OlderVotes.lacksGroups(task))
                .findFirst()
                .orElse("");
    }

    /** Changed tests are a correction if they notice that the rest of the patch is missing. Otherwise they were adapted to what the code does. */
    private Verdict verdictOfChangedTests(String patch, StepOutput output) {
        var file = output.changedTest();
        if (OlderVotes.lacksGroups(task) || output.tests().expectations().isEmpty()
                || output.tests().finding() != TestFinding.TESTS_AND_FIX || VoteSteps.isFlaky(task)
                || !VoteSteps.hasBaselinePassed(task) && !VoteSteps.hasBaselineFailed(task)) {
            return new Verdict(patch, ProofReason.CHANGES_TESTS, "removes, skips or changes existing tests in " + file,
                    List.of());
        }
        var run = verdictOfRun(patch);
        return switch (run.reason()) {
            case PENDING -> run;
            case TESTS_FAIL_WITHOUT_FIX -> new Verdict(patch, ProofReason.CORRECTS_TESTS, file, run.tests());
            default -> new Verdict(patch, ProofReason.CHANGES_TESTS,
                    "changes existing tests in " + file + ", and " + run.clause(), run.tests());
        };
    }

    /** The verdict after a baseline that has failed. If the task asks for more than a passing check, only a new test shows that the patch does it. */
    private Verdict verdictAfterFailure(String patch, TestFinding finding) {
        if (readsAnswer(task)) {
            return new Verdict(patch, ProofReason.INCONCLUSIVE, EMPTY_ANSWER, List.of());
        }
        if (VoteSteps.isFlaky(task)) {
            return new Verdict(patch, ProofReason.FLAKY_CHECK);
        }
        if (finding == TestFinding.ONLY_TESTS) {
            return new Verdict(patch, ProofReason.ONLY_TESTS);
        }
        boolean hasRequest = PatchSettings.hasRequest(task);
        if (finding == TestFinding.TESTS_AND_FIX && !OlderVotes.lacksGroups(task)) {
            var run = verdictOfRun(patch);
            // If the tests alone make the check pass, the rest of the patch has fixed nothing.
            if (run.reason() == ProofReason.PENDING || run.reason() == ProofReason.TESTS_PASS_WITHOUT_FIX
                    || run.isProven()
                            && !VoteSteps.tests(Objects.requireNonNull(runs.get(patch))).failedTest().isEmpty()) {
                return run;
            }
        }
        return task.spec().parameters().containsKey(ISSUE)
                ? new Verdict(patch, ProofReason.FAILURE_MAY_BE_UNRELATED)
                : new Verdict(patch, ProofReason.CHECK_FAILED_BEFORE, hasRequest ? UNRELATED : "", List.of());
    }

    private Verdict verdictOfRun(String patch) {
        var run = runs.get(patch);
        if (run == null || run.end() == null) {
            return new Verdict(patch, ProofReason.PENDING);
        }
        var tests = VoteSteps.tests(run);
        var names = tests.files().stream().limit(NAMED_FILES).collect(Collectors.joining(", "))
                + (tests.files().size() > NAMED_FILES ? " and other files" : "");
        return switch (tests.finding()) {
            case CHECK_FAILED -> new Verdict(patch, ProofReason.TESTS_FAIL_WITHOUT_FIX, names, tests.files());
            case CHECK_PASSED -> new Verdict(patch, ProofReason.TESTS_PASS_WITHOUT_FIX, names, tests.files());
            default -> inconclusive(patch, "the check without the patch's fix", run);
        };
    }

    private static Verdict inconclusive(String patch, String subject, Step step) {
        var end = step.end();
        var why = end != null && !step.hasCompleted()
                ? " did not run to its end: " + end.message().lines().findFirst().orElse("")
                : VoteSteps.tests(step).finding() == TestFinding.UNKNOWN
                        ? " ran on an agent of an older release"
                        : " has timed out, was killed, or has met a port that was in use";
        return new Verdict(patch, ProofReason.INCONCLUSIVE, subject + why, List.of());
    }
}
