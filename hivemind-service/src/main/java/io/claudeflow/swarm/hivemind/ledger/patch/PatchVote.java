package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.decision.Decision;
import io.claudeflow.swarm.hivemind.decision.DecisionTransitions;
import io.claudeflow.swarm.hivemind.decision.Question;
import io.claudeflow.swarm.hivemind.decision.Voter;
import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The vote of a task whose candidates change copies of its inputs. The voters are the candidates themselves, named like their steps, so a
 * candidate keeps its vote when it moves to another agent. Each option is a distinct patch that has passed, named after its first candidate.
 */
public final class PatchVote {

    /** Begins the reason of the ballot of a judge that has failed. */
    public static final String NO_VERDICT = "the judge gave no verdict: ";
    /** Orders options by their rank, and then by the size of their patch. */
    static final Comparator<Question.Option> BEST_FIRST = Comparator
            .comparing((Question.Option option) -> PatchRank.of(option.content()))
            .thenComparing(Question.Option::content);

    private PatchVote() {}

    /**
     * How a candidate has fared.
     *
     * @param check passed or failed; null: none has ended
     * @param message why the candidate or its check has failed
     * @param phase that of its check, or its own until it has one
     * @param failedRounds why its check has failed in each earlier round; null: it has had one round
     * @param proof null: it has not passed, its proof has not ended, or the vote does not use the proof
     */
    public record Candidate(String name, @Nullable String agent, long patchBytes, @Nullable String check,
            @Nullable String message, @Nullable String changedTest, String phase,
            @Nullable List<String> failedRounds, @Nullable Proof proof) {}

    public static List<Voter> electorate(VotingRules rules) {
        return IntStream.range(0, Integer.parseInt(rules.settings().fields().getOrDefault("candidates", "1")))
                .mapToObj(number -> StepKey.CANDIDATE + number)
                .map(path -> new Voter(path, path, Voter.ONE, false, false))
                .toList();
    }

    /** The content of a candidate's option, which is the same for equal patches. */
    public static String content(@Nullable StepOutput output, String answerDigest, boolean ranksChangedTests) {
        return Optional.ofNullable(output)
                .filter(known -> known.patchBytes() > 0)
                .flatMap(known -> known.pieces(DataPiece.Kind.CHANGES)
                        .findFirst()
                        .map(changes -> (ranksChangedTests && !known.changedTest().isEmpty()
                                ? PatchRank.CHANGES_TESTS.prefix
                                : "")
                                + String.format(Locale.ROOT, "%012d bytes %s", known.patchBytes(),
                                        changes.digest())))
                .orElse(PatchRank.UNCHANGED.prefix + answerDigest);
    }

    /**
     * Adds a patch to the options. With the proof, its rank is not known yet, so {@link Proofs#finalists} selects among them later. Without it, they stay
     * sorted, because a tie goes to the first, and with a check only those of the best rank stay.
     */
    public static Question with(Task task, Question question, Question.Option patch) {
        if (Proofs.apply(task)) {
            var others = question.options().stream().filter(option -> !option.name().equals(patch.name()));
            return new Question(question.text(), question.kind(), Stream.concat(others, Stream.of(patch)).toList());
        }
        var options = new TreeSet<>(BEST_FIRST);
        options.addAll(question.options());
        options.add(patch);
        if (task.spec().checked()) {
            var best = PatchRank.of(options.first().content());
            options.removeIf(option -> PatchRank.of(option.content()) != best);
        }
        return new Question(question.text(), question.kind(), List.copyOf(options));
    }

    /** Whether a patch keeps its majority even if that many further candidates pass with other patches. */
    public static boolean isCertain(Task task, int unfinished) {
        if (Proofs.apply(task)) {
            return new Proofs(task).isCertain();
        }
        var passed = task.steps()
                .stream()
                .filter(step -> step.path().startsWith(StepKey.CANDIDATE) && passed(task, step.path()))
                .map(step -> content(step.finalOutput(), "", true))
                .filter(content -> !task.spec().checked() || PatchRank.of(content) == PatchRank.UNPROVEN)
                .toList();
        return passed.stream()
                .anyMatch(content -> PatchRank.of(content) == PatchRank.UNPROVEN
                        && 2 * Collections.frequency(passed, content) > passed.size() + unfinished);
    }

    /** Whether the task asks for a run of its check on the unchanged inputs. */
    public static boolean wantsBaseline(Task task) {
        return task.spec().checked() && !"false".equals(task.spec().consensus().fields().get(VotingRules.BASELINE));
    }

    /** How the check has ended on the unchanged inputs, with its last lines; null: it has not. */
    public static @Nullable String baseline(Task task) {
        var step = current(task, StepKey.BASELINE);
        return step == null || step.resultOrEmpty().isEmpty() ? null : step.resultOrEmpty();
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

    /** A copy in which the option that the decision has selected has won. */
    public static Task withWinner(Task task, Decision decision) {
        var outcome = Objects.requireNonNull(decision.outcome());
        var step = Objects.requireNonNull(
                task.step(decision.question().options().get(Objects.requireNonNull(outcome.option())).name()));
        var end = Objects.requireNonNull(step.end());
        var decided = task.with(step.ended(new Step.End(end.kind(), end.result(), end.truncated(), "", true, null)));
        if (!Proofs.apply(task)) {
            return decided;
        }
        // A judge that has not answered by the deadline has no ballot.
        long abstained = decision.ballots().stream().filter(ballot -> ballot.reason().startsWith(NO_VERDICT)).count()
                + (outcome.reason().equals(DecisionTransitions.NO_VERDICT)
                        ? decision.electorate().size() - decision.ballots().size()
                        : 0);
        return decided.with(
                task.root().with(task.root().work().with(new Step.ProofVote((int) abstained, isArbitrary(outcome)))));
    }

    /** Whether no ballot has told the winner from its equals. */
    static boolean isArbitrary(Decision.Outcome outcome) {
        return outcome.reason().startsWith("TieBroken") || outcome.reason().equals(DecisionTransitions.NO_VERDICT);
    }

    public static List<Candidate> candidates(Task task) {
        var proofs = new Proofs(task);
        return task.steps()
                .stream()
                .filter(step -> task.spec().votesOnPatches() && step.path().startsWith(StepKey.CANDIDATE))
                .map(step -> candidate(task, step, proofs))
                .toList();
    }

    static Candidate candidate(Task task, Step step, Proofs proofs) {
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
                        : step.work().failedPatches().stream().map(Step.FailedPatch::failure).toList(),
                proofs.of(step.path()));
    }

    /** The message of a task whose vote has ended. */
    public static String message(Task task) {
        var winner = task.winner();
        if (winner.isPresent()) {
            return winner.get().path() + " was chosen; " + counts(task);
        }
        var unproven = new Proofs(task).verdicts()
                .entrySet()
                .stream()
                .min(Comparator.comparing(one -> one.getValue().reason().rank))
                .filter(_ -> Proofs.required(task))
                .map(one -> ", but no patch is proven, and consensus.requireProof demands that; " + one.getKey() + ": "
                        + one.getValue().clause());
        return passes(task) + unproven.or(() -> candidates(task).stream()
                .filter(one -> one.message() != null)
                .findFirst()
                .map(one -> "; " + one.name() + ": " + one.message())).orElse("");
    }

    /** How many candidates have passed, and how many were stopped. */
    static String counts(Task task) {
        long stopped = task.steps()
                .stream()
                .filter(step -> !step.path().startsWith(StepKey.INVALID) && !step.path().startsWith(StepKey.PROOF))
                .filter(StepTrait.CANCELLED::holds)
                .count();
        return passes(task) + (stopped == 0 ? "" : ", and " + stopped + (stopped == 1 ? " was" : " were") + " stopped");
    }

    private static String passes(Task task) {
        var all = task.steps().stream().map(Step::path).filter(path -> path.startsWith(StepKey.CANDIDATE)).toList();
        return all.stream().filter(path -> passed(task, path)).count() + " of " + all.size() + " candidates "
                + (task.spec().checked() ? "passed the check" : "finished")
                + (Repairs.rounds(task) == 1 ? "" : " in " + Repairs.rounds(task) + " rounds");
    }
}
