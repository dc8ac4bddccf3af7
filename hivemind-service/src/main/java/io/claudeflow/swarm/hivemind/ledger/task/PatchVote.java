package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.decision.Question;
import io.claudeflow.swarm.hivemind.decision.Voter;
import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The vote of a task whose candidates change copies of its inputs. The voters are the candidates themselves, named like their steps, so a
 * candidate keeps its vote when it moves to another agent. Each option is a distinct patch that has passed, named after its first candidate.
 */
public final class PatchVote {

    private static final String UNCHANGED = "no changes ";
    private static final String CHANGES_TESTS = "changes tests ";

    private PatchVote() {}

    /**
     * How a candidate has fared.
     *
     * @param check passed or failed; null: none has ended
     * @param message why the candidate or its check has failed
     * @param phase that of its check, or its own until it has one
     * @param failedRounds why its check has failed in each earlier round; null: it has had one round
     */
    public record Candidate(String name, @Nullable String agent, long patchBytes, @Nullable String check,
            @Nullable String message, @Nullable String changedTest, String phase,
            @Nullable List<String> failedRounds) {}

    public static List<Voter> electorate(VotingRules rules) {
        return IntStream.range(0, Integer.parseInt(rules.settings().fields().getOrDefault("candidates", "1")))
                .mapToObj(number -> StepKey.CANDIDATE + number)
                .map(path -> new Voter(path, path, Voter.ONE, false, false))
                .toList();
    }

    /** The content of a candidate's option. Smaller patches sort first, then those that change tests, and answers without any change last. */
    public static String content(@Nullable StepOutput output, String answerDigest, boolean ranksChangedTests) {
        return Optional.ofNullable(output)
                .filter(known -> known.patchBytes() > 0)
                .flatMap(known -> known.pieces(DataPiece.Kind.CHANGES)
                        .findFirst()
                        .map(changes -> (ranksChangedTests && !known.changedTest().isEmpty() ? CHANGES_TESTS : "")
                                + String.format(Locale.ROOT, "%012d bytes %s", known.patchBytes(),
                                        changes.digest())))
                .orElse(UNCHANGED + answerDigest);
    }

    /** Adds a patch to the options. They stay sorted, because a tie goes to the first. With a check, only those of the best rank stay. */
    public static Question with(Task task, Question question, Question.Option patch) {
        var options = new TreeSet<>(Comparator.comparing(Question.Option::content));
        options.addAll(question.options());
        options.add(patch);
        if (task.spec().checked()) {
            int best = rank(options.first().content());
            options.removeIf(option -> rank(option.content()) > best);
        }
        return new Question(question.text(), question.kind(), List.copyOf(options));
    }

    /** Changing the tests or doing nothing may pass a check too, but does not beat a fix. */
    private static int rank(String content) {
        return content.startsWith(UNCHANGED) ? 2 : content.startsWith(CHANGES_TESTS) ? 1 : 0;
    }

    /** Whether a patch keeps its majority even if that many further candidates pass with other patches. */
    public static boolean isCertain(Task task, int unfinished) {
        var passed = task.steps()
                .stream()
                .filter(step -> step.path().startsWith(StepKey.CANDIDATE) && passed(task, step.path()))
                .map(step -> content(step.finalOutput(), "", true))
                .filter(content -> !task.spec().checked() || rank(content) == 0)
                .toList();
        return passed.stream()
                .anyMatch(content -> rank(content) == 0
                        && 2 * Collections.frequency(passed, content) > passed.size() + unfinished);
    }

    /** Whether the task asks for a run of its check on the unchanged inputs. */
    public static boolean wantsBaseline(Task task) {
        return task.spec().checked() && !"false".equals(task.spec().consensus().fields().get(VotingRules.BASELINE));
    }

    /** How the check has ended on the unchanged inputs, with its last lines; null: it has not. */
    public static @Nullable String baseline(Task task) {
        var step = current(task, StepKey.BASELINE);
        return step == null || step.said().isEmpty() ? null : step.said();
    }

    /** What the winner's passed check does not show. */
    static List<String> warnings(Task task) {
        var warnings = new ArrayList<String>();
        task.steps().stream().filter(PatchVote::won).findFirst().ifPresent(winner -> {
            var output = winner.finalOutput();
            if (output == null || output.patchBytes() == 0) {
                warnings.add(winner.path() + " was chosen, but has changed no file");
            } else if (!output.changedTest().isEmpty()) {
                warnings.add(winner.path() + " removes, skips or changes existing tests in " + output.changedTest()
                        + "; read the patch, or forbid that with --protect");
            }
            var last = task.step(winner.path().replace(StepKey.CANDIDATE, StepKey.INVALID));
            if (last != null && last.end() != null && last.end().kind() != Step.End.Kind.COMPLETED) {
                warnings.add(
                        "it is unknown whether the check tests the patch, because it could not run to its end with the changed files made invalid");
            }
            var baseline = current(task, StepKey.BASELINE);
            if (wantsBaseline(task) && baseline == null) {
                warnings.add(
                        "the check did not run on the unchanged inputs, and changed tests did not count against a patch, because a replica of the hive-mind was away or of an older release");
            } else if (baseline != null && baseline.exitCode() == null) {
                warnings.add("the check did not run on the unchanged inputs: " + baseline.failure());
            }
        });
        return warnings;
    }

    public static boolean passed(Task task, String candidate) {
        var last = task.spec().checked() ? check(task, candidate) : task.step(candidate);
        return last != null && last.end() != null && last.end().kind() == Step.End.Kind.COMPLETED;
    }

    /** The check of a candidate's present patch. Until a repair has completed, the step of the check is still about the patch before it. */
    static @Nullable Step check(Task task, String candidate) {
        var step = task.step(candidate);
        return step != null && !step.work().failedPatches().isEmpty() && !new TaskOutputs(task).completed(step)
                ? null
                : current(task, candidate.replace(StepKey.CANDIDATE, StepKey.CHECK));
    }

    /** Null if the task has no such step, or has it only from before a retry. */
    public static @Nullable Step current(Task task, String path) {
        var step = task.step(path);
        return step == null || StepTrait.SKIPPED.holds(step) ? null : step;
    }

    /** A copy in which that candidate has won. */
    public static Task withWinner(Task task, String candidate) {
        var step = Objects.requireNonNull(task.step(candidate));
        var end = Objects.requireNonNull(step.end());
        return task.with(step.ended(new Step.End(end.kind(), end.result(), end.truncated(), "", true, null)));
    }

    public static boolean won(Step step) {
        return step.end() != null && step.end().chosen();
    }

    public static List<Candidate> candidates(Task task) {
        return task.steps()
                .stream()
                .filter(step -> task.spec().votesOnPatches() && step.path().startsWith(StepKey.CANDIDATE))
                .map(step -> candidate(task, step))
                .toList();
    }

    static Candidate candidate(Task task, Step step) {
        var check = check(task, step.path());
        var end = check == null ? step.end() : check.end();
        var output = step.finalOutput();
        boolean passed = passed(task, step.path());
        return new Candidate(step.path(), step.assignment() == null ? null : step.assignment().agentName(),
                output == null ? 0 : output.patchBytes(),
                check == null || end == null || end.kind() == Step.End.Kind.CANCELLED
                        ? null
                        : passed ? "passed" : "failed",
                end == null || passed ? null : end.message(),
                output == null || output.changedTest().isEmpty() ? null : output.changedTest(),
                StepSummary.phase(check == null ? step : check).word(),
                step.work().failedPatches().isEmpty()
                        ? null
                        : step.work().failedPatches().stream().map(Step.FailedPatch::failure).toList());
    }

    /** The message of a task whose vote has ended. */
    public static String message(Task task) {
        var all = candidates(task);
        var passed = all.stream().filter(one -> passed(task, one.name())).count() + " of " + all.size() + " candidates "
                + (task.spec().checked() ? "passed the check" : "finished")
                + (Repairs.rounds(task) == 1 ? "" : " in " + Repairs.rounds(task) + " rounds");
        long stopped = task.steps()
                .stream()
                .filter(step -> !step.path().startsWith(StepKey.INVALID))
                .filter(step -> step.end() != null && step.end().kind() == Step.End.Kind.CANCELLED)
                .count();
        return task.steps()
                .stream()
                .filter(PatchVote::won)
                .findFirst()
                .map(winner -> winner.path() + " was chosen; " + passed
                        + (stopped == 0 ? "" : ", and " + stopped + (stopped == 1 ? " was" : " were") + " stopped"))
                .orElse(passed + all.stream()
                        .filter(one -> one.message() != null)
                        .findFirst()
                        .map(one -> "; " + one.name() + ": " + one.message())
                        .orElse(""));
    }
}
