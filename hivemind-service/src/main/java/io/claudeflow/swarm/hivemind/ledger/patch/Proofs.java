package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.text.EnumNames;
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
import java.util.Optional;
import java.util.stream.Collectors;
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

    private final Task task;
    /** The runs with only the tests, by the identity of their patch. Candidates with equal patches share one. */
    private final Map<String, Step> runs = new HashMap<>();
    /** The verdict of each candidate that has passed, by its path and in the order of the candidates. */
    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();

    /** @param patch the identity of the patch */
    record Verdict(String patch, ProofReason reason, String detail, List<String> tests) {
        Verdict(String patch, ProofReason reason) {
            this(patch, reason, "", List.of());
        }

        PatchRank rank() {
            return reason.rank;
        }

        boolean isProven() {
            return rank() == PatchRank.PROVEN;
        }

        String clause() {
            return reason.clause(detail);
        }
    }

    Proofs(Task task) {
        this.task = task;
        var passed = OlderVotes.lacksProof(task) ? List.<Step>of() : VoteSteps.passed(task);
        for (var candidate : passed) {
            Optional.ofNullable(VoteSteps.current(task, VoteSteps.pathOf(StepKey.PROOF, candidate.path())))
                    .ifPresent(run -> runs.putIfAbsent(Patches.identity(candidate), run));
        }
        passed.forEach(candidate -> verdicts.put(candidate.path(), verdict(candidate)));
    }

    /** Whether a patch of this task can be proven by a test, so that a model has to be told to add one. */
    public static boolean areSought(Task task) {
        return PatchSettings.wantsBaseline(task) && !OlderVotes.lacksProof(task);
    }

    /** Why no patch can be proven after this baseline, however good the patch is. */
    static Optional<String> obstacle(Task task, Step baseline) {
        if (VoteSteps.tests(baseline).finding().isFailure()) {
            return readsAnswer(task)
                    ? Optional.of(EMPTY_ANSWER)
                    : Optional.of("the check fails before any change, which may be unrelated to the issue")
                            .filter(_ -> task.spec().parameters().containsKey(ISSUE));
        }
        return VoteSteps.hasBaselinePassed(task)
                ? Optional.empty()
                : Optional.of(inconclusive("", "the baseline", baseline).clause());
    }

    private static boolean readsAnswer(Task task) {
        return task.spec().at(StepKey.BASELINE).script().contains(AgentVariables.ANSWER);
    }

    /** Returns null if no patch has won, or if the vote does not use the proof. */
    public static @Nullable Proof ofWinner(Task task) {
        return OlderVotes.lacksProof(task)
                ? null
                : task.winner().map(winner -> new Proofs(task).of(winner.path())).orElse(null);
    }

    /** Returns null if the candidate has not passed, or if its proof has not ended. */
    @Nullable
    Proof of(String candidate) {
        var verdict = verdicts.get(candidate);
        return verdict == null || verdict.reason() == ProofReason.PENDING
                ? null
                : new Proof(verdict.isProven(), EnumNames.pascal(verdict.reason()),
                        (verdict.isProven() ? "Proven: " : "Not proven: ") + verdict.clause() + ".", verdict.tests());
    }

    Map<String, Verdict> verdicts() {
        return Collections.unmodifiableMap(verdicts);
    }

    boolean isProven(String candidate) {
        return Optional.ofNullable(verdicts.get(candidate)).filter(Verdict::isProven).isPresent();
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

    private Verdict verdict(Step candidate) {
        var patch = Patches.identity(candidate);
        var output = candidate.finalOutput();
        if (output == null || output.patchBytes() == 0) {
            return new Verdict(patch, ProofReason.NO_CHANGES);
        }
        if (!output.changedTest().isEmpty()) {
            return new Verdict(patch, ProofReason.CHANGES_TESTS, output.changedTest(), List.of());
        }
        var baseline = VoteSteps.current(task, StepKey.BASELINE);
        if (baseline == null) {
            return new Verdict(patch, task.spec().checked() ? ProofReason.NO_BASELINE : ProofReason.NO_CHECK);
        }
        if (VoteSteps.tests(baseline).finding().isFailure()) {
            if (readsAnswer(task)) {
                return new Verdict(patch, ProofReason.INCONCLUSIVE, EMPTY_ANSWER, List.of());
            }
            if (output.tests().finding() == TestFinding.ONLY_TESTS) {
                return new Verdict(patch, ProofReason.ONLY_TESTS);
            }
            return new Verdict(patch, task.spec().parameters().containsKey(ISSUE)
                    ? ProofReason.FAILURE_MAY_BE_UNRELATED
                    : ProofReason.CHECK_FAILED_BEFORE);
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
            case UNKNOWN, CHECK_PASSED, CHECK_FAILED, CHECK_DISTURBED, CHECK_LACKS_DEPENDENCY ->
                inconclusive(patch, "the candidate", candidate);
        };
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
