package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.decision.Question;
import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which patches of a vote are proven. A patch is proven if the check fails without its fix, and passes with it. If the baseline has passed, this
 * takes one more run of the check for each distinct patch, on the inputs with only the patch's tests. Pure.
 */
public final class Proofs {

    private static final int NAMED_FILES = 3;
    /** The parameter with the text of an issue. */
    private static final String ISSUE = "issue";
    private static final String EMPTY_ANSWER = "the baseline may have failed only because the check reads $ANSWER, which is empty there";

    private final Task task;
    /** The runs with only the tests, by the content of their patch. Candidates with equal patches share one. */
    private final Map<String, Step> runs = new HashMap<>();
    /** By the path of each candidate that has passed, in their order. */
    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();

    /** @param content the same for equal patches */
    record Verdict(String content, ProofReason reason, String detail, List<String> tests) {

        boolean proven() {
            return reason.rank == PatchRank.PROVEN;
        }

        String clause() {
            return reason.clause(detail);
        }

        Proof proof() {
            return new Proof(proven(), EnumNames.pascal(reason),
                    (proven() ? "Proven: " : "Not proven: ") + clause() + ".", tests);
        }
    }

    /** It has no verdicts if the task's vote does not use the proof. */
    public Proofs(Task task) {
        this.task = task;
        var passed = apply(task)
                ? task.steps()
                        .stream()
                        .filter(step -> step.path().startsWith(StepKey.CANDIDATE)
                                && PatchVote.passed(task, step.path()))
                        .toList()
                : List.<Step>of();
        for (var candidate : passed) {
            Optional.ofNullable(PatchVote.current(task, runOf(candidate.path())))
                    .ifPresent(run -> runs.putIfAbsent(content(candidate), run));
        }
        passed.forEach(candidate -> verdicts.put(candidate.path(), verdict(candidate)));
    }

    /** Whether the task's present vote uses the proof. */
    public static boolean apply(Task task) {
        var root = task.step("");
        return root != null && root.work().proofVote() != null;
    }

    /** Whether the task fails unless a patch is proven. */
    public static boolean required(Task task) {
        return "true".equals(task.spec().consensus().fields().get(VotingRules.REQUIRE_PROOF));
    }

    /** Why no patch can be proven, however good it is. Call it when the baseline has ended. */
    public static Optional<String> obstacle(Task task) {
        var baseline = Objects.requireNonNull(task.step(StepKey.BASELINE));
        if (tests(baseline).finding().isFailure()) {
            return readsAnswer(task)
                    ? Optional.of(EMPTY_ANSWER)
                    : Optional.of("the check fails before any change, which may be unrelated to the issue")
                            .filter(_ -> isIssue(task));
        }
        return Objects.equals(baseline.exitCode(), 0)
                ? Optional.empty()
                : Optional.of(inconclusive("", "the baseline", baseline).clause());
    }

    private static boolean readsAnswer(Task task) {
        return task.spec().at(StepKey.BASELINE).script().contains(AgentVariables.ANSWER);
    }

    private static boolean isIssue(Task task) {
        return task.spec().parameters().containsKey(ISSUE);
    }

    /** The path of the run with only the tests of that candidate. */
    static String runOf(String candidate) {
        return candidate.replace(StepKey.CANDIDATE, StepKey.PROOF);
    }

    /** Null: no patch has won, or the vote does not use the proof. */
    public static @Nullable Proof ofWinner(Task task) {
        return apply(task)
                ? task.winner().map(winner -> new Proofs(task).of(winner.path())).orElse(null)
                : null;
    }

    /** Null: the candidate has not passed, or its proof has not ended. */
    public @Nullable Proof of(String candidate) {
        var verdict = verdicts.get(candidate);
        return verdict == null || verdict.reason() == ProofReason.PENDING ? null : verdict.proof();
    }

    Map<String, Verdict> verdicts() {
        return Collections.unmodifiableMap(verdicts);
    }

    public boolean isProven(String candidate) {
        return Optional.ofNullable(verdicts.get(candidate)).filter(Verdict::proven).isPresent();
    }

    public boolean anyProven() {
        return verdicts.values().stream().anyMatch(Verdict::proven);
    }

    /** How the check has ended with only that candidate's tests, with its output; empty: it has not run so. */
    String output(String candidate) {
        return Optional.ofNullable(verdicts.get(candidate))
                .map(verdict -> runs.get(verdict.content()))
                .map(Step::resultOrEmpty)
                .orElse("");
    }

    /** The paths of the runs that have to begin: one for each distinct patch that needs a run and has none. */
    public List<String> missingRuns() {
        var covered = new HashSet<>(runs.keySet());
        var missing = new ArrayList<String>();
        verdicts.forEach((candidate, verdict) -> {
            if (verdict.reason() == ProofReason.PENDING && covered.add(verdict.content())) {
                missing.add(runOf(candidate));
            }
        });
        return missing;
    }

    /** Whether a proven patch keeps its majority among the proven ones, even if all candidates that are undecided prove other patches. */
    public boolean isCertain() {
        long undecided = verdicts.values().stream().filter(verdict -> verdict.reason() == ProofReason.PENDING).count()
                + task.steps()
                        .stream()
                        .filter(step -> StepKey.isOfVote(step.path()) && !step.path().startsWith(StepKey.PROOF)
                                && step.end() == null)
                        .count();
        // Without a check or a baseline nothing can be proven, so a majority of unproven patches is final.
        var rank = PatchVote.wantsBaseline(task) ? PatchRank.PROVEN : PatchRank.UNPROVEN;
        var rivals = verdicts.values()
                .stream()
                .filter(verdict -> !task.spec().checked() || verdict.reason().rank == rank)
                .toList();
        var contents = rivals.stream().map(Verdict::content).toList();
        return rivals.stream()
                .anyMatch(verdict -> verdict.reason().rank == rank
                        && 2L * Collections.frequency(contents, verdict.content()) > contents.size() + undecided);
    }

    /**
     * The options of the vote: the distinct patches of the best rank. They are sorted, because a tie goes to the first.
     *
     * @param collected has an option for each candidate that has ever passed, in the order of their checks
     */
    public Question finalists(Question collected) {
        var ranked = new TreeMap<PatchRank, Set<Question.Option>>();
        for (var option : collected.options()) {
            var verdict = verdicts.get(option.name());
            if (verdict != null) {
                ranked.computeIfAbsent(task.spec().checked() ? verdict.reason().rank : PatchRank.UNPROVEN,
                        _ -> new TreeSet<>(PatchVote.BEST_FIRST)).add(option);
            }
        }
        return new Question(collected.text(), collected.kind(),
                ranked.isEmpty() ? List.of() : List.copyOf(ranked.firstEntry().getValue()));
    }

    private static String content(Step candidate) {
        return PatchVote.content(candidate.finalOutput(), candidate.resultOrEmpty(), false);
    }

    private Verdict verdict(Step candidate) {
        var content = content(candidate);
        var output = candidate.finalOutput();
        if (output == null || output.patchBytes() == 0) {
            return new Verdict(content, ProofReason.NO_CHANGES, "", List.of());
        }
        if (!output.changedTest().isEmpty()) {
            return new Verdict(content, ProofReason.CHANGES_TESTS, output.changedTest(), List.of());
        }
        var baseline = PatchVote.current(task, StepKey.BASELINE);
        if (baseline == null) {
            return new Verdict(content, task.spec().checked() ? ProofReason.NO_BASELINE : ProofReason.NO_CHECK, "",
                    List.of());
        }
        if (tests(baseline).finding().isFailure()) {
            if (readsAnswer(task)) {
                return new Verdict(content, ProofReason.INCONCLUSIVE, EMPTY_ANSWER, List.of());
            }
            return new Verdict(content,
                    output.tests().finding() == TestFinding.ONLY_TESTS
                            ? ProofReason.ONLY_TESTS
                            : isIssue(task) ? ProofReason.FAILURE_MAY_BE_UNRELATED : ProofReason.CHECK_FAILED_BEFORE,
                    "", List.of());
        }
        if (!Objects.equals(baseline.exitCode(), 0)) {
            return inconclusive(content, "the baseline", baseline);
        }
        return switch (output.tests().finding()) {
            case NO_TESTS -> new Verdict(content, ProofReason.NO_TEST, "", List.of());
            case TESTS_PROTECTED -> new Verdict(content, ProofReason.TESTS_PROTECTED, "", List.of());
            case ONLY_TESTS -> new Verdict(content, ProofReason.ONLY_TESTS, "", List.of());
            case INSEPARABLE_TESTS -> new Verdict(content, ProofReason.INSEPARABLE_TESTS, "", List.of());
            case TESTS_AND_FIX -> ofRun(content);
            case UNKNOWN, CHECK_PASSED, CHECK_FAILED, CHECK_DISTURBED, CHECK_LACKS_DEPENDENCY ->
                inconclusive(content, "the candidate", candidate);
        };
    }

    private Verdict ofRun(String content) {
        var run = runs.get(content);
        if (run == null || run.end() == null) {
            return new Verdict(content, ProofReason.PENDING, "", List.of());
        }
        var tests = tests(run);
        if (tests.finding() != TestFinding.CHECK_FAILED && tests.finding() != TestFinding.CHECK_PASSED) {
            return inconclusive(content, "the check without the patch's fix", run);
        }
        var names = tests.files().stream().limit(NAMED_FILES).collect(Collectors.joining(", "))
                + (tests.files().size() > NAMED_FILES ? " and other files" : "");
        return new Verdict(content,
                tests.finding() == TestFinding.CHECK_FAILED
                        ? ProofReason.TESTS_FAIL_WITHOUT_FIX
                        : ProofReason.TESTS_PASS_WITHOUT_FIX,
                names, tests.files());
    }

    private static Verdict inconclusive(String content, String subject, Step step) {
        var end = step.end();
        var why = end != null && end.kind() != Step.End.Kind.COMPLETED
                ? " did not run to its end: " + end.message().lines().findFirst().orElse("")
                : tests(step).finding() == TestFinding.UNKNOWN
                        ? " ran on an agent of an older release"
                        : " has timed out, was killed, or has met a port that was in use";
        return new Verdict(content, ProofReason.INCONCLUSIVE, subject + why, List.of());
    }

    /** What a step has found, if it has completed. */
    static StepOutput.Tests tests(Step step) {
        var output = step.finalOutput();
        return output == null || StepTrait.INCOMPLETE.holds(step) ? StepOutput.Tests.UNKNOWN : output.tests();
    }
}
