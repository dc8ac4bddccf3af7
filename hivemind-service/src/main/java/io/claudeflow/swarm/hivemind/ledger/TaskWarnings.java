package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.patch.PatchWarnings;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Outcome;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.hivemind.ledger.task.TaskSources;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.voting.Decision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what was cut, dropped, masked or ignored in a task, in a few sentences. Pure. */
public final class TaskWarnings {

    private static final int MAX_WARNINGS = 8;
    /** The state of a running task is computed at each change, so its cost must not grow with the number of steps. */
    private static final int MAX_STEPS_WHILE_RUNNING = 16;

    private final Task task;
    private final TaskOutputs outputs;
    private final List<String> warnings = new ArrayList<>();

    private TaskWarnings(Task task) {
        this.task = task;
        outputs = new TaskOutputs(task);
    }

    /** @param decision the decision with the task's UID; null if the ledger has none */
    public static List<String> of(Task task, @Nullable Decision decision) {
        var all = new TaskWarnings(task).collect(decision);
        return all.size() <= MAX_WARNINGS
                ? all
                : Stream.concat(all.stream().limit(MAX_WARNINGS - 1L),
                        Stream.of((all.size() - MAX_WARNINGS + 1)
                                + " more warnings are in the logs; see swarm task logs"))
                        .toList();
    }

    /** Whether the task's result lacks a part of the results of its subtasks. */
    public static boolean isResultCut(Task task) {
        var outcome = task.outcome();
        return outcome != null && outcome.phase() == TaskPhase.COMPLETED && outcome.truncated()
                && task.spec().script().isEmpty();
    }

    /**
     * Whether a vote on answers was a tie. The ledger keeps a decision for at most a day, and no release stores this fact with the task. After that, the code
     * of the decision's reason in the task's message is the only trace.
     */
    private boolean wasTie(@Nullable Decision decision, Outcome outcome) {
        var decided = decision == null || decision.about().task().isEmpty() ? null : decision.outcome();
        return decided == null
                ? String.valueOf(outcome.message()).contains("(TieBroken")
                : decided.isTieBroken() && !task.spec().votesOnPatches();
    }

    private List<String> collect(@Nullable Decision decision) {
        warnings.addAll(task.spec().warnings());
        if (task.birth().choice() != null && task.spec().strategy() != Strategy.CONSENSUS && task.spec().checked()
                && task.spec().workflow().none() && !task.spec().place().job()) {
            warnings.add(
                    "consensus.check does not run, because strategy adaptive has chosen one agent; set strategy: consensus");
        }
        var outcome = task.outcome();
        if (outcome != null && outcome.phase() == TaskPhase.COMPLETED) {
            if (isResultCut(task)) {
                warnings.add(ResultFlaws.RESULT_CUT);
            }
            if (task.spec().usesLlm() && wasTie(decision, outcome)) {
                warnings.add(
                        "the vote was a tie, so the result is only one of several answers; see swarm decision explain");
            }
            if (task.spec().votesOnPatches()) {
                task.winner().ifPresent(winner -> warnings.addAll(PatchWarnings.of(task, winner)));
            }
            if (!task.spec().artifacts().isEmpty()) {
                artifacts();
            }
            task.spec().workflow().subtasks().stream().filter(Subtask::optional).forEach(this::optional);
        }
        if (task.spec().votesOnPatches()) {
            warnings.addAll(PatchWarnings.ofVote(task));
        }
        if (outcome != null) {
            warnings.addAll(new TaskSources(task).warnings());
        }
        steps(outcome == null
                ? task.tree().having(StepTrait.WARNED).limit(MAX_STEPS_WHILE_RUNNING).toList()
                : task.steps());
        return warnings;
    }

    /** Steps with the same warning share one sentence. */
    private void steps(List<Step> steps) {
        var byText = new LinkedHashMap<String, List<Step>>();
        for (var step : steps) {
            outputs.warnings(step).forEach(text -> byText.computeIfAbsent(text, _ -> new ArrayList<>()).add(step));
        }
        byText.forEach((text, same) -> warnings.add(task.steps().size() == 1 ? text : names(same) + ": " + text));
    }

    private String names(List<Step> steps) {
        var first = outputs.label(steps.getFirst());
        if (steps.size() <= 2) {
            return steps.size() == 1 ? first : first + " and " + outputs.label(steps.getLast());
        }
        return first + " and " + (task.terminal() ? (steps.size() - 1) + " " : "") + "other "
                + new SubtaskGraph(task).stepsNoun();
    }

    private void artifacts() {
        if (task.steps().stream().anyMatch(outputs::unrecorded)) {
            warnings.add(
                    "artifacts: steps ran under an older release, which did not record their files, so a loss of these would not be noticed");
            return;
        }
        var matched = new HashSet<Integer>();
        for (var step : task.steps()) {
            var output = step.finalOutput();
            if (output != null && outputs.completed(step)) {
                matched.addAll(output.matchedArtifacts());
            }
        }
        var paths = task.spec().artifacts();
        var absent = IntStream.range(0, paths.size())
                .filter(index -> !matched.contains(index))
                .mapToObj(paths::get)
                .toList();
        if (!absent.isEmpty()) {
            warnings.add("artifacts: no step has produced " + String.join(", ", absent) + " in its working directory");
        }
    }

    /** Later steps go on without the result of an optional subtask that has failed, and a retry of it does not repeat them. */
    private void optional(Subtask subtask) {
        var graph = new SubtaskGraph(task);
        var failed = graph.steps(subtask).having(StepTrait.FAILED).toList();
        if (!failed.isEmpty()) {
            warnings.add(graph.isTable()
                    ? graph.failedItems() + "the task went on without them, and swarm task retry repeats them"
                    : names(failed) + " failed; the task went on, because that subtask is optional");
        }
        long ended = graph.steps(subtask).stream().mapToLong(outputs::endedAt).max().orElse(0);
        var earlier = task.spec()
                .workflow()
                .subtasks()
                .stream()
                .filter(other -> other.dependsOn().contains(subtask.name()))
                .flatMap(other -> graph.steps(other).stream())
                .filter(step -> outputs.endedAt(step) > 0 && outputs.endedAt(step) < ended)
                .toList();
        if (!earlier.isEmpty()) {
            warnings.add(names(earlier) + " ran before " + subtask.name()
                    + " was retried, without its new result; swarm task retry --all runs every step again");
        }
    }
}
