package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.PendingOutcome;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a task's onExit between the end of its work and its outcome. */
final class ExitRules {
    /** The onExit script cannot be cancelled, so it has a deadline. The time that it waits for an agent counts towards the deadline. */
    static final Duration DEADLINE = Duration.ofMinutes(15);

    private final LedgerState state;
    private final StepLifecycle attempts;

    ExitRules(LedgerState state, StepLifecycle attempts) {
        this.state = state;
        this.attempts = attempts;
    }

    /** Starts onExit or records the task's outcome. Call it when the task's work has ended, or when its onExit was stopped. */
    void conclude(Task task, Step root, TaskPhase phase, StepLifecycle.Why why) {
        boolean forgotten = task.termination() != null
                && task.termination().kind() == Task.TerminationRequest.Kind.FORGET;
        if (PendingOutcome.of(task) != null) {
            ended(task, why.message());
        } else if (forgotten || state.drain() != null
                || phase == TaskPhase.CANCELLED && RestoredLedger.cancels(task, task.termination())
                || phase == TaskPhase.CANCELLED && task.with(root).startedAt() == null) {
            attempts.record(task, root, phase, new StepLifecycle.Why(why.reason(),
                    why.message() + "; onExit has not run", why.result(), why.truncated()));
        } else {
            begin(task.with(root),
                    new PendingOutcome(phase, why.reason(), why.message(), why.result(), why.truncated()));
        }
    }

    void begin(Task task, PendingOutcome outcome) {
        var birth = task.birth();
        var next = new Task(task.about(),
                new Task.Birth(birth.order(), birth.at(), birth.time(), attempts.after(DEADLINE), birth.choice()),
                task.seq(), task.with(task.root().ended(outcome.stored())).steps(), false, null, null,
                task.transitions());
        var earlier = next.step(StepKey.EXIT);
        state.put(earlier == null
                ? next.and(List.of(attempts.ready(next, Step.blocked(StepKey.EXIT))))
                : next.with(attempts.ready(next, earlier.reset(false))));
    }

    /** @param failure why onExit has failed, or null if it has succeeded */
    void ended(Task task, @Nullable String failure) {
        var pending = Objects.requireNonNull(PendingOutcome.of(task));
        var outcome = failure == null ? pending : pending.after(failure);
        attempts.record(task, task.root().ended(null), outcome.phase(),
                new StepLifecycle.Why(outcome.reason(), outcome.message(), outcome.result(), outcome.truncated()));
    }
}
