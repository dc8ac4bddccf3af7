package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.TaskOutput;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Read-only queries on what the steps of a task have produced besides their results. */
public final class TaskOutputs {
    /** The kubelet cuts a container's termination message, which is the result of a Job without the agent, to this length. */
    private static final int TERMINATION_MESSAGE_BYTES = 4_096;

    private final Task task;

    public TaskOutputs(Task task) {
        this.task = task;
    }

    /** Returns the name of a step for use in messages. */
    public String label(Step step) {
        return step.path().isEmpty() ? "the task" : new SubtaskGraph(task).label(step);
    }

    public boolean completed(Step step) {
        var outcome = task.outcome();
        if (step.path().isEmpty()) {
            return step.begun() > 0 && (outcome == null
                    ? step.hasCompleted()
                    : outcome.phase() == TaskPhase.COMPLETED || PendingOutcome.beforeFailure(task) != null);
        }
        return step.hasCompleted();
    }

    /** The output that belongs to a step's result, which the step's hedge may have produced. Null if no output was recorded, or if the step is a hedge. */
    public @Nullable StepOutput of(Step step) {
        var own = step.path().startsWith(StepKey.HEDGE) ? null : step.finalOutput();
        var hedge = own == null && step.path().startsWith(StepKey.SUB) && completed(step)
                && step.stored() != step.begun()
                        ? task.step(step.twinPath())
                        : null;
        return hedge != null && completed(hedge) ? hedge.finalOutput() : own;
    }

    /** A step's data of that kind that still belongs to the task. Only a completed step has artifacts, and every attempt has a log. */
    public Stream<DataPiece> pieces(Step step, DataPiece.Kind kind) {
        var output = switch (kind) {
            case LOG -> step.output();
            case ARTIFACTS -> completed(step) ? step.finalOutput() : null;
            case CHANGES -> completed(step) && !outvoted(step) ? step.finalOutput() : null;
            case RESULT, CONVERSATION -> of(step);
        };
        return output == null ? Stream.empty() : output.pieces(kind);
    }

    /** The changes of a part count only through the candidate that has merged them. */
    private boolean outvoted(Step step) {
        return step.path().startsWith(StepKey.PART) || step.path().startsWith(StepKey.CANDIDATE) && !step.isChosen()
                && (task.phase() == TaskPhase.COMPLETED || task.winner().isPresent());
    }

    /** Describes how a step's result differs from what the step has produced, as a phrase that follows the words "the result". Empty if it does not differ. */
    public String flaw(Step step) {
        var output = of(step);
        if (output != null || step.path().startsWith(StepKey.HEDGE)) {
            return output == null ? "" : output.resultFlaw();
        }
        var observed = step.output();
        if (task.spec().place() == StepPlace.FOREIGN_JOB && observed != null && observed.attempt() == step.begun()
                && completed(step)) {
            return observed.resultFlaw();
        }
        // For other Jobs without the agent, and from agents of older releases, only the result is reported.
        var outcome = task.outcome();
        var result = step.path().isEmpty() && step.begun() > 0 && outcome != null
                ? Objects.toString(outcome.result(), "")
                : step.resultOrEmpty();
        if (!task.spec().referencedVariables().isEmpty() && result.contains(SecretMask.STARS)) {
            return ResultFlaws.masked(task.spec().referencedVariables());
        }
        return task.spec().place() == StepPlace.FOREIGN_JOB && TaskLimits.bytes(result) >= TERMINATION_MESSAGE_BYTES
                ? "is cut to the 4 KiB that Kubernetes keeps of a termination message; pass more on a volume"
                : "";
    }

    /** The first flaw in the results of these steps, as a sentence. */
    public Optional<String> firstFlaw(List<Step> steps) {
        return steps.stream()
                .filter(step -> !flaw(step).isEmpty())
                .findFirst()
                .map(step -> "the result of " + label(step) + " " + flaw(step));
    }

    /** The archives of a step's artifacts and of its changes. */
    public Stream<DataPiece> archives(Step step) {
        return Stream.concat(pieces(step, DataPiece.Kind.ARTIFACTS), pieces(step, DataPiece.Kind.CHANGES));
    }

    /** @param subtasks the names of the subtasks whose archives are listed; an empty set selects all steps */
    public HivemindReply.Artifacts artifacts(Set<String> subtasks) {
        var steps = subtasks.isEmpty()
                ? task.steps()
                : subtasks.stream()
                        .flatMap(name -> task.spec().workflow().named(name).stream())
                        .flatMap(subtask -> new SubtaskGraph(task).steps(subtask).stream())
                        .toList();
        var recorded = steps.stream()
                .sorted(Comparator.comparingLong(this::endedAt))
                .flatMap(step -> archives(step)
                        .map(piece -> new HivemindReply.Artifacts.Archive(label(step), piece)));
        return new HivemindReply.Artifacts(recorded.toList(),
                steps.stream().filter(this::unrecorded).map(task::key).toList(),
                steps.stream().filter(step -> step.phase().underWay()).map(task::key).toList(),
                steps.stream().flatMap(this::outvotedChanges).toList());
    }

    /** The changes that stay readable although they are not the task's: those of a part or a loser, and those of a candidate's best earlier round. */
    private Stream<HivemindReply.Artifacts.Archive> outvotedChanges(Step step) {
        var last = Stream.ofNullable(step.finalOutput())
                .filter(_ -> outvoted(step) && completed(step))
                .flatMap(output -> output.pieces(DataPiece.Kind.CHANGES))
                .map(piece -> new HivemindReply.Artifacts.Archive(piece.step(), piece));
        return Stream.concat(last, Stream.ofNullable(step.work().bestRound())
                .map(best -> new HivemindReply.Artifacts.Archive(StepKey.bestRoundOf(step.path()), best.changes())));
    }

    /** Whether the step has completed without a record of its output. In a task with artifacts, this means that an older release ran the step. */
    public boolean unrecorded(Step step) {
        return completed(step) && step.finalOutput() == null;
    }

    /** The ledger's sequence number at a step's end; 0: unknown. */
    public long endedAt(Step step) {
        var output = of(step);
        return output == null ? 0 : output.seq();
    }

    /** Summarizes the task's output. The totals and the reuse counts need a pass over all steps, so they are computed only once the task has ended. */
    public TaskOutput summary(List<String> warnings, @Nullable Proof proof, List<String> codes) {
        return new TaskOutput(warnings, task.terminal() ? totals() : List.of(),
                task.terminal() && ItemSettings.of(task.spec().agentFields()).reuse() != null ? reuse() : null,
                proof, codes, items());
    }

    private TaskOutput.@Nullable Items items() {
        var outcome = task.outcome();
        var subtasks = task.spec().workflow().subtasks();
        int total = outcome == null ? 0 : subtasks.stream().mapToInt(subtask -> subtask.items().size()).sum();
        if (outcome == null || total == 0) {
            return null;
        }
        var graph = new SubtaskGraph(task);
        var sources = new TaskSources(task);
        return new TaskOutput.Items(total,
                subtasks.stream().mapToInt(subtask -> graph.failedItems(subtask).size()).sum(),
                sources.countToCheck(), graph.firstFailure(outcome.reason(), outcome.message()),
                sources.toCheckWarning().orElse(null));
    }

    private TaskOutput.Reuse reuse() {
        var items = task.steps()
                .stream()
                .filter(step -> step.begun() > 0 && step.path().startsWith(StepKey.SUB)
                        && task.spec().workflow().item(step.path()) != null)
                .toList();
        int reused = (int) items.stream().map(this::of).filter(output -> output != null && output.reused()).count();
        return new TaskOutput.Reuse(reused, items.size() - reused);
    }

    /** What was cut, dropped, masked or ignored in one step. */
    public List<String> warnings(Step step) {
        return Stream
                .concat(Stream.of(flaw(step)).filter(flaw -> !flaw.isEmpty()).map(flaw -> "the result " + flaw),
                        Stream.ofNullable(of(step)).flatMap(output -> output.warnings().stream()))
                .toList();
    }

    /** A kind whose total is unknown is left out. */
    private List<TaskOutput.Total> totals() {
        var totals = new ArrayList<TaskOutput.Total>();
        for (var kind : DataPiece.Kind.values()) {
            var sizes = task.steps()
                    .stream()
                    .flatMap(step -> pieces(step, kind))
                    .mapToLong(DataPiece::bytes)
                    .summaryStatistics();
            if (sizes.getCount() > 0
                    && (kind != DataPiece.Kind.ARTIFACTS || task.steps().stream().noneMatch(this::unrecorded))) {
                totals.add(new TaskOutput.Total(kind.name().toLowerCase(Locale.ROOT), (int) sizes.getCount(),
                        sizes.getSum()));
            }
        }
        return totals;
    }

}
