package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.patch.Division;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSteps;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.swarm.Decisions;
import io.claudeflow.swarm.hivemind.ledger.task.PendingOutcome;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.voting.Decision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which steps run again when an ended task is retried. All methods are pure functions. */
final class Reruns {
    /** The steps of a vote keep the numbers of their attempts, and stay ended until the new vote needs them. */
    private static final Step.End NOT_RUN = new Step.End(Step.End.Kind.SKIPPED, null, false,
            "it has not run since the retry");

    private Reruns() {}

    /** Why the task cannot run again; null: it can. */
    static @Nullable String obstacle(Task task, LedgerCommand.Rerun rerun) {
        if (!task.terminal()) {
            return "the task has not ended";
        }
        if (task.spec().strategy() == Strategy.CONSENSUS
                && !(rerun.reopensVote() && (!decided(task) || onlyExit(task, rerun)))) {
            return "the agents have decided on the task, and a decision is final; submit it as a new task";
        }
        for (var key : rerun.corrections().keySet()) {
            if (!rerun.all() && completed(task, key, Set.copyOf(rerun.again()))) {
                return key + " has completed, so its correction would not run; undo it, or use the option all";
            }
        }
        boolean failed = task.phase() != TaskPhase.COMPLETED
                || task.tree().having(StepTrait.FAILED).anyMatch(step -> step.path().startsWith(StepKey.SUB));
        return rerun.all() || failed || !rerun.again().isEmpty()
                ? null
                : "nothing of the task has failed; use the option all to run every step again";
    }

    /** Whether the task's work stays, and only its onExit runs again. */
    static boolean onlyExit(Task task, LedgerCommand.Rerun rerun) {
        return PendingOutcome.beforeFailure(task) != null && !rerun.all() && rerun.again().isEmpty();
    }

    /** Whether the task's vote was decided. This is inferred from the task, because the ledger keeps the decision itself only for a day. */
    private static boolean decided(Task task) {
        return task.phase() == TaskPhase.COMPLETED || PendingOutcome.beforeFailure(task) != null
                || task.winner().isPresent()
                || task.transitions()
                        .stream()
                        .anyMatch(transition -> transition.kind().equals(Decisions.news(Decision.Outcome.Kind.VETOED)));
    }

    /** Whether no step is left that would run the script with that key. */
    private static boolean completed(Task task, String key, Set<String> repeatedPaths) {
        if (!key.startsWith(TaskScripts.SUBTASK)) {
            return repeatedPaths.isEmpty() && PendingOutcome.beforeFailure(task) != null
                    && (key.equals(TaskScripts.TASK) || key.equals(TaskScripts.CHECK));
        }
        return task.spec()
                .workflow()
                .named(key.substring(TaskScripts.SUBTASK.length()))
                .stream()
                .flatMap(subtask -> new SubtaskGraph(task).steps(subtask).stream())
                .allMatch(step -> step.hasCompleted() && !repeatedPaths.contains(step.path()));
    }

    /**
     * Returns the task, reset for the rerun. A subtask loses the items that it took from another subtask's result if that result is produced again.
     *
     * @param time logged milliseconds, from which the task's deadline counts
     */
    static Task reset(Task task, LedgerCommand.Rerun rerun, long time, boolean continuesConversations) {
        var graph = new SubtaskGraph(task);
        var workflow = task.spec().workflow();
        boolean resumes = !rerun.all() && (continuesConversations
                && task.spec().parameters().entrySet().containsAll(rerun.parameters().entrySet())
                || !task.spec().usesLlm());
        var repeatedPaths = Set.copyOf(rerun.again());
        Predicate<Step> isKept = step -> !rerun.all() && step.hasCompleted() && !repeatedPaths.contains(step.path());
        var freshPaths = Set.copyOf(rerun.fresh());
        // If an earlier retry has not produced its new result, the kept result is still the unwanted one.
        Predicate<Step> isFresh = step -> freshPaths.contains(step.path())
                || step.count().fresh() && !step.hasCompleted();
        UnaryOperator<Step> reset = step -> step.reset(resumes && !repeatedPaths.contains(step.path()),
                isFresh.test(step));
        var steps = new ArrayList<>(List.of(reset.apply(task.root())));
        for (var subtask : task.spec().workflow().subtasks()) {
            var source = subtask.itemsFrom();
            if (source != null && producesItemsAgain(task, source, isKept)) {
                var mostAttempted = Collections.max(graph.steps(subtask), Comparator.comparingInt(Step::begun));
                steps.add(Step.blocked(StepKey.SUB + subtask.name())
                        .after(mostAttempted)
                        .reset(false, graph.steps(subtask).stream().anyMatch(isFresh)));
                workflow = workflow.with(subtask.from(source));
            } else {
                graph.steps(subtask)
                        .forEach(step -> steps.add(isKept.test(step) ? step : reset.apply(step)));
            }
        }
        var paths = steps.stream().map(Step::path).collect(Collectors.toSet());
        // Ended hedge steps are kept, because a new hedge would reuse an attempt number.
        task.steps()
                .stream()
                .filter(step -> step.path().startsWith(StepKey.HEDGE) && step.end() != null
                        && paths.contains(step.twinPath()))
                .forEach(steps::add);
        var spec = rerun.applyTo(task.spec().with(workflow)).withBudget(rerun.budget());
        if (rerun.reopensVote()) {
            boolean hasSameRequest = spec.script().equals(task.spec().script())
                    && spec.parameters().equals(task.spec().parameters());
            // With a new budget, a conversation that was told to finish continues. One that finished by itself repeats its answer without a model call.
            boolean keepsPatches = spec.votesOnPatches() && spec.checked() && hasSameRequest && rerun.budget() == null;
            boolean keepsDivision = hasSameRequest && !rerun.all();
            boolean keepsBestRounds = hasSameRequest && rerun.corrections().isEmpty();
            // A candidate's files have the old merge. So either the parts stay as they have ended, or the candidates begin again.
            boolean isBuiltUpon = Division.isDivided(task) && task.candidates()
                    .stream()
                    .anyMatch(step -> !Division.isMerge(task, step.path()) && step.hasCompleted()
                            && !VoteSteps.hasGivenUp(task, step));
            boolean mergeMayChange = Division.isDivided(task) && !(keepsDivision && isBuiltUpon) && (!keepsPatches
                    || task.steps()
                            .stream()
                            .anyMatch(step -> step.path().startsWith(StepKey.PART) && !isKept.test(step)));
            // The same answers would lead to the same vote.
            boolean needsNewAnswers = !spec.votesOnPatches() && spec.equals(task.spec())
                    && task.candidates().stream().allMatch(Step::hasCompleted);
            task.steps()
                    .stream()
                    .skip(1)
                    .map(step -> step.with(step.work().with(List.of())))
                    .map(step -> keepsBestRounds ? step : step.with(step.work().withBestRound(null)))
                    .map(step -> {
                        if (StepKey.isOfDivision(step.path()) && keepsDivision) {
                            return isBuiltUpon || isKept.test(step)
                                    && (keepsPatches || step.path().equals(StepKey.COORDINATOR))
                                            ? step
                                            : reset.apply(step).ended(NOT_RUN);
                        }
                        if (!step.path().startsWith(StepKey.CANDIDATE) || needsNewAnswers
                                || Division.isMerge(task, step.path()) || mergeMayChange) {
                            return step.reset(false).ended(NOT_RUN);
                        }
                        return keepsPatches && isKept.test(step) && !VoteSteps.hasGivenUp(task, step)
                                ? step
                                : reset.apply(step).ended(NOT_RUN);
                    })
                    .forEach(steps::add);
        } else {
            Stream.ofNullable(task.step(StepKey.EXIT)).forEach(exit -> steps.add(exit.reset(false)));
        }
        var limit = spec.timeouts().deadline();
        var birth = task.birth();
        return new Task(task.about().with(spec).at(rerun.generation(), spec.priority()),
                new Task.Birth(birth.order(), birth.at(), time, limit == null ? Step.NEVER : time + limit.toMillis(),
                        birth.choice()),
                task.seq(), steps, false, null, null, List.of());
    }

    private static boolean producesItemsAgain(Task task, String name, Predicate<Step> isKept) {
        var source = task.spec().workflow().named(name).orElseThrow();
        return !new SubtaskGraph(task).steps(source).stream().allMatch(isKept)
                || source.itemsFrom() != null && !source.awaitsItems()
                        && producesItemsAgain(task, source.itemsFrom(), isKept);
    }
}
