package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.patch.PatchVote;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.Step.End;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.swarm.Decisions;
import io.claudeflow.swarm.hivemind.ledger.task.Outcome;
import io.claudeflow.swarm.hivemind.ledger.task.Results;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Suspensions;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.Task.TerminationRequest;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.voting.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Begins and ends the attempts of steps, and decides what follows: a retry, or the end of the task. Every rule about retries is here. */
final class StepLifecycle implements PatchVote.Lifecycle {
    private final LedgerState state;
    private final WorkflowRules flow;
    private final AnswerRules answers;
    private final HedgeRules hedges;
    private final ExitRules exit;

    StepLifecycle(LedgerState state) {
        this.state = state;
        this.flow = new WorkflowRules(state, this);
        this.answers = new AnswerRules(state, this);
        this.hedges = new HedgeRules(state);
        this.exit = new ExitRules(state, this);
    }

    WorkflowRules flow() {
        return flow;
    }

    AnswerRules answers() {
        return answers;
    }

    ExitRules exit() {
        return exit;
    }

    HedgeRules hedges() {
        return hedges;
    }

    /** Makes a step ready to run: it then waits for an agent, or for its Job. */
    @Override
    public Step ready(Task task, Step step) {
        if (task.suspended()) {
            return step.to(StepPhase.SUSPENDED, Step.NEVER);
        }
        if (HedgeRules.fresh(step)) {
            return step.to(StepPhase.BLOCKED, Step.NEVER);
        }
        var timeouts = timeouts(task, step);
        if (step.path().isEmpty() && task.spec().strategy() == Strategy.CONSENSUS) {
            return step.to(StepPhase.ELECTING, after(timeouts.queue()));
        }
        if (task.spec().place().job() && state.drain() == null) {
            return step.begin(StepPhase.JOB_WANTED, after(timeouts.start()), resumes(task, step));
        }
        return step.to(StepPhase.WAITING, after(timeouts.queue()));
    }

    /** The same for a step of a vote, which the task has already if it was retried. */
    @Override
    public Step ready(Task task, String path) {
        var earlier = task.step(path);
        return ready(task, earlier == null ? Step.blocked(path) : earlier.reset(true));
    }

    private static Timeouts timeouts(Task task, Step step) {
        return (step.path().equals(StepKey.EXIT) ? task.spec().at(StepKey.EXIT) : task.spec()).timeouts();
    }

    private static boolean resumes(Task task, Step step) {
        return task.spec().resume().enabled() && step.checkpoint() != null;
    }

    /** Assigns a step to an agent; the caller has checked that it waits. */
    void assign(Task task, Step step, Assignment to) {
        long deadline = after(task.spec().timeouts().start());
        var begun = step.phase() == StepPhase.JOB_WANTED
                ? step.to(StepPhase.ASSIGNED, deadline)
                : step.begin(StepPhase.ASSIGNED, deadline, resumes(task, step));
        var assigned = begun.with(to);
        var noted = state.note(task.with(assigned), "Assigned", to, assigned.begun(), "assigned to " + to.agentName());
        var checkpoint = assigned.checkpoint();
        state.put(checkpoint == null || !resumes(task, step)
                ? noted
                : state.note(noted, "Resumed", to, assigned.begun(),
                        "goes on from checkpoint " + checkpoint.number()));
    }

    /** The agent began. The guard deadline covers an agent that does not enforce the timeout itself. */
    void start(Task task, Step step) {
        var timeouts = timeouts(task, step);
        long guard = timeouts.run() == null
                ? Step.NEVER
                : after(timeouts.run().plus(timeouts.grace()).plusMillis(state.leaseMillis));
        var begun = hedges.watch(task.with(running(step, StepPhase.RUNNING, guard)));
        state.put(state.note(begun, "Started", step.assignment(), step.begun(), "runs"));
    }

    /** The container of a foreign image began. It has no agent that enforces the timeout, so the deadline is the timeout itself. */
    void startedOutside(Task task, Step step) {
        state.put(state.note(
                task.with(running(step, StepPhase.JOB_RUNNING, after(timeouts(task, step).run()))), "Started", null,
                step.begun(), "its container runs"));
    }

    private Step running(Step step, StepPhase phase, long until) {
        return step.started(state.wall()).to(phase, until).with(step.work().begun(state.time));
    }

    /** An attempt failed and counts towards the limit: retries after a backoff, or fails for good. */
    void failed(Task task, Step step, Why why) {
        var lost = lost(step);
        if (task.termination() != null) {
            fulfilled(task, step, why.result, why.truncated);
        } else if (step.charged() >= task.spec().retries().limit() || AnswerRules.isFinalFailure(task, step, why)
                || step.path().equals(StepKey.EXIT)) {
            end(task, lost, TaskPhase.FAILED, why);
        } else {
            var retry = lost.charge().to(StepPhase.BACKOFF, state.time + state.takeBackoff(task, step));
            state.put(state.note(task.with(suspended(task, retry)), "Retrying", step.assignment(), step.begun(),
                    why.message + "; tries again"));
        }
    }

    /** The agent is gone, and the attempt's work since its last checkpoint with it. */
    void lost(Task task, Step step, Why why, boolean charge) {
        var noted = state.note(task, "AgentLost", step.assignment(), step.begun(), why.message);
        if (task.termination() != null) {
            fulfilled(noted, step, null, false);
        } else if (task.spec().retries().onLost() == OnLost.NEVER || AnswerRules.losesAnswer(task, step, why)) {
            end(noted, lost(step), TaskPhase.FAILED, why);
        } else if (charge && !step.waitsAtAgent() && !step.path().equals(StepKey.EXIT)) {
            failed(noted, step, why);
        } else {
            state.put(noted.with(ready(task, lost(step))));
        }
    }

    /** The attempt ended because the ledger asked for it, or the agent returned it; costs no retry. */
    void returned(Task task, Step step, String kind, String message) {
        if (task.termination() != null) {
            fulfilled(task, step, null, false);
            return;
        }
        state.put(
                state.note(task.with(ready(task, lost(step))), kind, step.assignment(), step.begun(), message));
    }

    /** The agent did not take the step; it waits one backoff, so that the same agents are not asked again at once. */
    void rejected(Task task, Step step, String message) {
        if (task.termination() != null) {
            fulfilled(task, step, null, false);
            return;
        }
        var backoff = task.spec().retries().backoff().toMillis();
        var again = lost(step).to(StepPhase.BACKOFF, state.time + backoff);
        state.put(state.note(task.with(suspended(task, again)), "HandedBack", step.assignment(), step.begun(),
                message));
    }

    private Step lost(Step step) {
        return step.with(step.work().lost(state.time));
    }

    private static Step suspended(Task task, Step step) {
        return task.suspended() ? step.to(StepPhase.SUSPENDED, Step.NEVER) : step;
    }

    void completed(Task task, Step step, @Nullable String result, boolean truncated, String digest) {
        end(task, step.with(step.work().kept()), TaskPhase.COMPLETED,
                new Why(null, "completed", result, truncated, digest));
    }

    /** A step ended after the end of its task was requested; its last result is kept. */
    void fulfilled(Task task, Step step, @Nullable String result, boolean truncated) {
        var termination = Objects.requireNonNull(task.termination());
        if (step.path().isEmpty()) {
            conclude(task, lost(step), phase(termination),
                    new Why(reason(termination), termination.reason(), result, truncated));
        } else {
            var end = Results.fitted(task, new End(End.Kind.CANCELLED, result, truncated, termination.reason()));
            quiet(task.with(ended(task, lost(step), end)));
        }
    }

    /** An item has succeeded after the end of its task was requested, and counts as completed all the same. */
    void completedLate(Task task, Step step, @Nullable String result, boolean truncated) {
        var end = Results.fitted(task, new End(End.Kind.COMPLETED, result, truncated, "completed"));
        quiet(task.with(ended(task, step.with(step.work().kept()), end)));
    }

    /** Ends a task whose end was requested, if no agent holds a step of it any more; else only stores it. */
    void quiet(Task task) {
        var termination = Objects.requireNonNull(task.termination());
        if (task.tree().any(StepTrait.HELD)) {
            state.put(task);
        } else {
            var agreed = answers.agreed(task);
            boolean truncated = task.tree()
                    .having(StepTrait.TRUNCATED)
                    .anyMatch(step -> step.resultOrEmpty().equals(agreed));
            conclude(task, task.root(), phase(termination),
                    new Why(reason(termination), termination.reason(), agreed, truncated));
        }
    }

    private static TaskPhase phase(TerminationRequest termination) {
        return switch (termination.kind()) {
            case CANCEL, RESTORED, FORGET -> TaskPhase.CANCELLED;
            case DEADLINE, SUBTASK_FAILED, UNDECIDED -> TaskPhase.FAILED;
            case DECIDED -> TaskPhase.COMPLETED;
        };
    }

    private static @Nullable String reason(TerminationRequest termination) {
        return switch (termination.kind()) {
            case CANCEL, RESTORED, FORGET -> "Cancelled";
            case DEADLINE -> "DeadlineExceeded";
            case SUBTASK_FAILED -> "SubtaskFailed";
            case UNDECIDED -> "Undecided";
            case DECIDED -> null;
        };
    }

    /** Requests a task's end: at once if no agent holds a step of it, else agents are told to stop, within a guard deadline. */
    @Override
    public void end(Task task, TerminationRequest termination) {
        answers.over(task);
        var ending = task.with(termination);
        for (var step : task.steps()) {
            ending = ending.with(stopped(task, step, termination));
        }
        quiet(ending);
    }

    @Override
    public void endVote(Task task, Decision.Outcome.Kind kind, String message) {
        end(state.note(task, Decisions.news(kind), null, 0, message),
                new TerminationRequest(kind == Decision.Outcome.Kind.SELECTED
                        ? TerminationRequest.Kind.DECIDED
                        : TerminationRequest.Kind.UNDECIDED, message));
    }

    /** As {@link #suspend}, but for good. */
    private Step stopped(Task task, Step step, TerminationRequest termination) {
        var left = suspend(task, step);
        if (left.phase().held() || left.phase() == StepPhase.FINISHED) {
            return left;
        }
        return step.path().isEmpty()
                ? left.to(StepPhase.SUSPENDED, Step.NEVER)
                : left.ended(new End(End.Kind.CANCELLED, null, false, termination.reason()));
    }

    /** A task was suspended or resumed: so is its decision, with its deadline. */
    void suspended(Task task, boolean suspended) {
        if (task.spec().strategy() == Strategy.CONSENSUS) {
            answers.suspended(task, suspended);
        }
    }

    /** Suspends a step: at once if no agent holds it, else its agent is told to stop. */
    Step suspend(Task task, Step step) {
        return switch (step.phase()) {
            case ELECTING, WAITING, BACKOFF, JOB_WANTED, JOB_RUNNING -> lost(step).to(StepPhase.SUSPENDED, Step.NEVER);
            case ASSIGNED, RUNNING -> step.to(StepPhase.CANCELLING, guard(task, step));
            case BLOCKED, DECIDING, QUEUED, SUSPENDED, CANCELLING, FINISHED -> step;
        };
    }

    private long guard(Task task, Step step) {
        var guard = task.spec().timeouts().grace().plusMillis(state.leaseMillis);
        return after(task.suspended() && state.registers.suspensionRules() && Suspensions.finishesCall(task, step)
                ? guard.plus(Suspensions.LONGEST_CALL)
                : guard);
    }

    /** A step has ended for good: ends the task, or continues with the next steps of its graph. */
    void end(Task task, Step step, TaskPhase phase, Why why) {
        if (step.path().isEmpty()) {
            conclude(task, step, phase, why);
            return;
        }
        var kind = switch (phase) {
            case COMPLETED -> End.Kind.COMPLETED;
            case CANCELLED -> End.Kind.CANCELLED;
            case FAILED, PENDING, RUNNING, SUSPENDED -> End.Kind.FAILED;
        };
        var end = Results.fitted(task, new End(kind, why.result, why.truncated, why.message));
        var ended = hedges.ended(task.with(ended(task, step, end)), step, end);
        var noted = state.note(ended, end.kind() == End.Kind.COMPLETED ? "StepCompleted" : "StepFailed",
                step.assignment(), step.begun(), new SubtaskGraph(ended).shown(step) + ": " + end.message());
        if (step.path().equals(StepKey.EXIT)) {
            exit.ended(noted, phase == TaskPhase.COMPLETED ? null : why.message);
        } else if (task.spec().strategy() == Strategy.CONSENSUS) {
            answers.ended(noted, step.path(), why);
        } else {
            flow.proceed(noted, step.path());
        }
    }

    /** A wide task drops the checkpoint of an ended step, because all of them could take 625 MiB. An unfinished conversation stays for a rerun. */
    private Step ended(Task task, Step step, End end) {
        var work = step.work();
        boolean unfinished = end.kind() != End.Kind.COMPLETED && task.spec().prompts(step.path())
                && state.registers.conversationRules();
        return work.checkpoint() != null && !unfinished && TaskLimits.wide(task.spec())
                ? step.with(new Step.Work(null, work.since(), work.lostMillis(), List.of(), null, null)).ended(end)
                : step.ended(end);
    }

    /** Ends the task, after its onExit if it has one. */
    void conclude(Task task, Step root, TaskPhase phase, Why why) {
        if (task.spec().onExit().isEmpty()) {
            record(task, root, phase, why);
        } else {
            exit.conclude(task, root, phase, why);
        }
    }

    /** Gives the task its outcome. */
    void record(Task task, Step root, TaskPhase phase, Why why) {
        var outcome = new Outcome(phase, why.result, why.truncated, why.reason, why.message, state.wall(), state.time);
        var kind = switch (phase) {
            case COMPLETED -> "Completed";
            case CANCELLED -> "Cancelled";
            case FAILED, PENDING, RUNNING, SUSPENDED -> "Failed";
        };
        var ended = task.with(root.to(StepPhase.FINISHED, Step.NEVER)).with(outcome);
        state.put(state.note(ended, kind, root.assignment(), root.begun(), why.message));
        if (task.termination() != null && task.termination().kind() == TerminationRequest.Kind.FORGET) {
            var last = state.task(task.uid());
            if (last != null) {
                state.forget(last);
            }
        }
    }

    /** The logged time when that duration has passed. Without a duration, there is no deadline. */
    long after(@Nullable Duration duration) {
        long millis = duration == null ? Step.NEVER : Math.max(0, duration.toMillis());
        return millis >= Step.NEVER - state.time ? Step.NEVER : state.time + millis;
    }

    /** Why an attempt or a task ended. */
    record Why(@Nullable String reason, String message, @Nullable String result, boolean truncated, String digest) {
        Why(@Nullable String reason, String message, @Nullable String result, boolean truncated) {
            this(reason, message, result, truncated, "");
        }

        static Why of(String reason, String message) {
            return new Why(reason, message, null, false);
        }
    }
}
