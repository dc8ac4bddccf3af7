package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.patch.BaselineStop;
import io.claudeflow.swarm.hivemind.ledger.patch.NetworkStop;
import io.claudeflow.swarm.hivemind.ledger.patch.Proofs;
import io.claudeflow.swarm.hivemind.ledger.patch.TurnReports;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.LedgerBytes;
import io.claudeflow.swarm.hivemind.ledger.task.PendingOutcome;
import io.claudeflow.swarm.hivemind.ledger.task.SpentBudget;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.hivemind.ledger.task.TaskProgress;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import io.claudeflow.swarm.mesh.hivemind.CheckpointInfo;
import io.claudeflow.swarm.mesh.hivemind.ChosenStrategy;
import io.claudeflow.swarm.mesh.hivemind.JobAttempt;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.voting.Decision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes a task in the form that is sent over the event bus. {@link LedgerView#state} adds its decision and its use of language models. */
public final class TaskStates {
    private TaskStates() {}

    /** @param decision the decision with the task's UID; null if the ledger has none */
    public static TaskState of(Task task, @Nullable Decision decision) {
        var about = task.about();
        var birth = task.birth();
        var outcome = task.outcome();
        var graph = new SubtaskGraph(task);
        var progress = TurnReports.progress(task)
                .map(now -> new Step.Progress(null, now + TaskProgress.waitOfAStep(task)))
                .orElseGet(() -> TaskProgress.of(task));
        return new TaskState(task.uid(), about.origin(), about.namespace(), about.name(), about.generation(),
                task.seq(), task.phase(), task.tree().totals().attempts(), agents(task),
                progress == null ? null : progress.percent(), progress == null ? null : progress.message(), birth.at(),
                task.startedAt(), outcome == null ? null : outcome.finishedAt(), task.root().exitCode(),
                outcome == null ? null : outcome.result(), outcome != null && outcome.truncated(),
                outcome == null ? null : outcome.reason(),
                outcome == null ? null : graph.message(outcome.reason(), outcome.message()), saved(task.root()),
                jobs(task), graph.states(), task.transitions(), null,
                birth.choice() == null ? null : new ChosenStrategy(task.spec().strategy(), birth.choice()),
                placedBy(task), null,
                outcome != null && about.origin() == TaskOrigin.KUBERNETES ? LedgerBytes.of(task) : 0,
                new TaskOutputs(task).summary(TaskWarnings.of(task, decision), Proofs.ofWinner(task), codes(task)));
    }

    private static List<String> codes(Task task) {
        if (task.phase() != TaskPhase.FAILED) {
            return TaskProgress.firstWait(task).isPresent() ? List.of(TaskCodes.WAITING_FOR_SERVICE) : List.of();
        }
        if (NetworkStop.hasStopped(task)) {
            return List.of(TaskCodes.CHECK_LACKS_NETWORK);
        }
        if (BaselineStop.hasStoppedAsMissing(task)) {
            return List.of(TaskCodes.CHECK_LACKS_DEPENDENCY);
        }
        var codes = new ArrayList<String>();
        if (task.steps().stream().map(Step::output).anyMatch(output -> output != null && output.keyRefused())) {
            codes.add(TaskCodes.KEY_REFUSED);
        }
        var outcome = Objects.requireNonNull(task.outcome());
        if (TaskCodes.BUDGET_SPENT.equals(outcome.reason()) || SpentBudget.namedIn(outcome.message()).isPresent()) {
            codes.add(TaskCodes.BUDGET_SPENT);
        }
        return codes;
    }

    private static @Nullable String placedBy(Task task) {
        return task.tree()
                .having(StepTrait.PLACED_BY_MODEL)
                .findFirst()
                .map(Step::assignment)
                .map(Assignment::model)
                .orElse(null);
    }

    /** Names the agents that hold a step of the task. If there are none and the task is not running, names those that held one last. */
    private static List<String> agents(Task task) {
        var names = task.holders();
        return names.isEmpty() && task.phase() != TaskPhase.RUNNING ? task.tree().agents() : names;
    }

    private static CheckpointInfo saved(Step step) {
        var checkpoint = step.checkpoint();
        return new CheckpointInfo(step.count().resumed(), checkpoint == null ? null : checkpoint.number(),
                checkpoint == null ? null : checkpoint.takenAt(), Duration.ofMillis(step.work().lostMillis()));
    }

    private static List<JobAttempt> jobs(Task task) {
        return task.spec().place().job()
                ? task.tree()
                        .having(StepTrait.UNDER_WAY)
                        .map(step -> new JobAttempt(task.key(step), step.phase() != StepPhase.JOB_WANTED,
                                PendingOutcome.variables(task)))
                        .toList()
                : List.of();
    }
}
