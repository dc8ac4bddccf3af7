package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Done;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Refused;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Submitted;
import io.claudeflow.swarm.hivemind.ledger.client.ClientTask;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchVote;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.PendingOutcome;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Suspensions;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.Task.TerminationRequest;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Submitted.Outcome;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies commands of submitters and of the scheduler to tasks, and handles deadlines that have passed. */
final class TaskRules {
    private final LedgerState state;
    private final StepLifecycle attempts;
    private final StrategyRules strategies;

    TaskRules(LedgerState state, StepLifecycle attempts) {
        this.state = state;
        this.attempts = attempts;
        this.strategies = new StrategyRules(state.histories);
    }

    LedgerResult submit(LedgerCommand.Submit submit) {
        var about = submit.task();
        var client = ClientTask.of(about);
        var refused = client == null ? null : ClientRules.obstacle(state, client, about.submitter());
        if (refused != null) {
            return refused;
        }
        var known = state.task(about.uid());
        if (known != null) {
            return new Submitted(known.terminal() ? Outcome.FINISHED : Outcome.DUPLICATE, known.seq());
        }
        if (state.buried(about.uid()) || client != null && state.clients.settled(client)) {
            return new Submitted(Outcome.FINISHED, state.seq());
        }
        var drain = state.drain();
        if (drain != null) {
            return new Refused(ErrorCode.UNAVAILABLE,
                    "the swarm takes no more tasks (" + drain.reason() + "): submit to another one");
        }
        state.submitted();
        var birth = new Task.Birth(state.seq() + 1, state.wall(), state.time, Step.NEVER, null);
        begin(state.note(arranged(about, birth), "Submitted", null, 0, "in the ledger"), submit.proposed());
        return new Submitted(Outcome.ACCEPTED, state.seq());
    }

    private void begin(Task task, @Nullable Assignment proposed) {
        if (task.spec().workflow().none()) {
            plain(task, proposed);
        } else {
            graph(task);
        }
    }

    private void plain(Task fresh, @Nullable Assignment proposed) {
        var task = fresh.with(attempts.ready(fresh, fresh.root()));
        if (proposed != null && obstacle(task, new StepKey(task.uid(), "", 1), proposed) == null) {
            // One change instead of two: the task is never shown as waiting.
            attempts.assign(task, task.root(), proposed);
        } else {
            state.put(task);
        }
    }

    private void graph(Task fresh) {
        var cycle = SubtaskGraph.cycle(fresh.spec().workflow());
        if (cycle == null) {
            attempts.flow().proceed(fresh);
        } else {
            attempts.conclude(fresh, fresh.root(), TaskPhase.FAILED,
                    StepLifecycle.Why.of("Cycle", "subtasks depend on one another: " + cycle));
        }
    }

    /** A new task with its topology and strategy applied; its deadline counts from its submission. */
    private Task arranged(Task.About said, Task.Birth birth) {
        var about = said.in(state.settings().topology());
        String choice = null;
        if (about.spec().strategy() == Strategy.ADAPTIVE
                && (!about.spec().artifacts().isEmpty() || about.spec().workspace().hasFiles())) {
            // Neither a vote nor a hedge: two runs of a step would store their files under one name.
            about = about.with(Strategy.PARALLEL);
        } else if (about.spec().strategy() == Strategy.ADAPTIVE) {
            var chosen = strategies.choose(about.spec());
            about = about.with(chosen.strategy());
            choice = chosen.reason();
        }
        var limit = about.spec().timeouts().deadline();
        long deadline = limit == null ? Step.NEVER : birth.time() + limit.toMillis();
        return new Task(about, new Task.Birth(birth.order(), birth.at(), birth.time(), deadline, choice), 0,
                WorkflowRules.steps(about), false, null, null, List.of());
    }

    /** Nothing of the task has run: replaces it with the submitter's new version. */
    private LedgerResult again(Task task, Task.About said, boolean suspended) {
        attempts.answers().over(task);
        var fresh = arranged(said, task.birth());
        var steps = fresh.steps().stream().map(step -> step.after(task.step(step.path()))).toList();
        begin(state.note(
                new Task(fresh.about(), fresh.birth(), task.seq(), steps, suspended, null, null, task.transitions()),
                "Changed", null, task.root().begun(), "taken as it was changed"), null);
        return new Submitted(Outcome.ACCEPTED, state.seq());
    }

    LedgerResult rerun(LedgerCommand.Rerun rerun) {
        var task = state.task(rerun.taskUid());
        if (task == null) {
            return new Refused(ErrorCode.NOT_FOUND, "the ledger no longer has the task and its steps");
        }
        if (rerun.generation() <= task.about().generation()) {
            return new Done(state.seq());
        }
        var obstacle = state.drain() == null ? Reruns.obstacle(task, rerun) : "the swarm is being drained";
        if (obstacle != null) {
            return new Refused(ErrorCode.INVALID, obstacle);
        }
        var work = PendingOutcome.beforeFailure(task);
        if (work != null && Reruns.onlyExit(task, rerun)) {
            var about = task.about()
                    .with(rerun.applyTo(task.spec()))
                    .at(rerun.generation(), task.spec().priority());
            attempts.exit()
                    .begin(state.note(task.with(about, false), "Rerun", null, task.root().begun(), "runs onExit again"),
                            work);
            return new Done(state.seq());
        }
        var vote = rerun.reopensVote() ? state.decision(task.uid()) : null;
        if (vote != null) {
            state.remove(vote);
        }
        begin(state.note(Reruns.reset(task, rerun, state.time, state.registers.conversationRules()), "Rerun", null,
                task.root().begun(),
                rerun.all() ? "runs again" : "runs the steps again that did not complete"), null);
        return new Done(state.seq());
    }

    LedgerResult assign(LedgerCommand.Assign assign) {
        var task = state.task(assign.step().taskUid());
        var obstacle = obstacle(task, assign.step(), assign.to());
        if (task == null || obstacle != null) {
            return new Refused(ErrorCode.INVALID, obstacle == null ? "no such task" : obstacle);
        }
        var step = task.step(assign.step().path());
        if (step != null) {
            attempts.assign(task, step, assign.to());
        }
        return new Done(state.seq());
    }

    /** Why an assignment cannot be made; null: it can. */
    private @Nullable String obstacle(@Nullable Task task, StepKey key, Assignment to) {
        var step = task == null ? null : task.step(key.path());
        var agent = state.agent(to.agentUid());
        if (task == null || step == null || !waits(step) || task.key(step).attempt() != key.attempt()) {
            return "the step does not wait for attempt " + key.attempt();
        }
        if (agent == null || !agent.declaration().podUid().equals(to.podUid())) {
            return "the agent is not declared with that pod";
        }
        var job = agent.declaration().job();
        if (step.phase() == StepPhase.JOB_WANTED ? !key.equals(job) : job != null) {
            return "the agent is not there for that step";
        }
        var meant = step.assignment();
        if (task.bindsAgent(step) && meant != null && !meant.agentUid().equals(agent.uid())) {
            return "the step is another agent's";
        }
        if (HedgeRules.straggles(task, step, agent.uid())) {
            return "the agent has the step already";
        }
        // The scheduler keeps the two kinds of slots apart.
        int slots = state.registers.conversationRules()
                ? agent.declaration().slots()
                : agent.declaration().maxConcurrentTasks();
        if (!to.isAhead() && state.held.load(agent.uid()) >= slots) {
            return "the agent has no room";
        }
        return state.drain() != null ? "the swarm is being drained" : null;
    }

    private static boolean waits(Step step) {
        return step.phase() == StepPhase.WAITING || step.phase() == StepPhase.JOB_WANTED;
    }

    LedgerResult update(LedgerCommand.Update update) {
        var task = state.task(update.taskUid());
        if (task == null || task.terminal() || update.generation() <= task.about().generation()) {
            return new Done(state.seq());
        }
        var spec = update.spec();
        if (spec != null && task.termination() == null && !task.begun()) {
            return again(task, task.about().with(spec).at(update.generation(), update.priority()), update.suspend());
        }
        var said = task.about()
                .with(task.spec().withBudget(update.budget()))
                .at(update.generation(), update.priority());
        var next = task.with(said, update.suspend() && PendingOutcome.of(task) == null);
        if (next.suspended() == task.suspended() || task.termination() != null) {
            state.put(next);
            return new Done(state.seq());
        }
        for (var step : task.steps()) {
            next = next.with(update.suspend()
                    ? attempts.suspend(next, step)
                    : step.phase() == StepPhase.SUSPENDED && !paused(task, step) ? attempts.ready(next, step) : step);
        }
        attempts.suspended(task, update.suspend());
        next = state.registers.suspensionRules() ? Suspensions.withTime(next, state.time) : next;
        state.put(state.note(next, update.suspend() ? "Suspended" : "Unsuspended", null, task.root().begun(),
                update.suspend() ? "stopped for the time being" : "goes on"));
        return new Done(state.seq());
    }

    private boolean paused(Task task, Step step) {
        var pause = state.llm.records().pause(task.uid(), step.path());
        return pause != null && !pause.over();
    }

    LedgerResult cancel(LedgerCommand.Cancel cancel) {
        var task = state.task(cancel.taskUid());
        var request = new TerminationRequest(cancel.kind(), cancel.reason());
        if (task != null && !task.terminal() && task.termination() == null
                && (cancel.kind() != TerminationRequest.Kind.SUBTASK_FAILED || failsWithItsItems(task))
                && (PendingOutcome.of(task) == null || RestoredLedger.cancels(task, request))) {
            attempts.end(task, request);
        }
        return new Done(state.seq());
    }

    /** Other subtasks may need no model, or one of another provider. */
    private static boolean failsWithItsItems(Task task) {
        var subtasks = task.spec().workflow().subtasks();
        return subtasks.size() == 1 && !subtasks.getFirst().optional();
    }

    LedgerResult sweep(LedgerCommand.Sweep sweep) {
        for (var task : state.tasks()) {
            if (task.about().origin() != TaskOrigin.KUBERNETES || sweep.taskUids().contains(task.uid())
                    || task.birth().order() > sweep.asOf()) {
                continue;
            }
            var termination = task.termination();
            if (task.terminal()) {
                state.forget(task);
            } else if (termination == null || termination.kind() != TerminationRequest.Kind.FORGET) {
                attempts.end(task,
                        new TerminationRequest(TerminationRequest.Kind.FORGET, "the task's resource is gone"));
            }
        }
        return new Done(state.seq());
    }

    LedgerResult ack(LedgerCommand.Ack command) {
        for (var ack : command.acks()) {
            var task = state.task(ack.taskUid());
            if (task != null && task.terminal() && task.about().origin() == TaskOrigin.KUBERNETES
                    && ack.seq() >= task.seq()) {
                state.forget(task);
            }
        }
        return new Done(state.seq());
    }

    /** Handles a deadline that has passed; a step's phase says what it means. */
    void due(Deadline deadline) {
        var task = state.task(deadline.taskUid());
        if (task != null && deadline.path().equals(Deadline.WHOLE)) {
            boolean inExit = PendingOutcome.of(task) != null;
            var late = new TerminationRequest(TerminationRequest.Kind.DEADLINE,
                    "it was not done within its deadline of "
                            + length(inExit ? ExitRules.DEADLINE : task.spec().timeouts().deadline()));
            attempts.end(task, inExit ? late : PatchVote.endAtDeadline(task).orElse(late));
            return;
        }
        var step = task == null ? null : task.step(deadline.path());
        if (task == null || step == null) {
            return;
        }
        var timeouts = task.spec().timeouts();
        switch (step.phase()) {
            case WAITING -> attempts.end(task, step, TaskPhase.FAILED, StepLifecycle.Why.of("QueueTimeout",
                    "no agent was free within the queue timeout of " + length(timeouts.queue())));
            case ELECTING -> attempts.end(task, step, TaskPhase.FAILED, StepLifecycle.Why.of("QueueTimeout",
                    "too few agents were there to agree on it within the queue timeout of "
                            + length(timeouts.queue())));
            case BACKOFF -> state.put(HedgeRules.fresh(step)
                    ? attempts.hedges().due(task, step)
                    : task.with(attempts.ready(task, step)));
            case JOB_WANTED -> attempts.lost(task, step, StepLifecycle.Why.of("StartTimeout",
                    "no pod of its Job began within " + length(timeouts.start())), true);
            case JOB_RUNNING -> attempts.lost(task, step, StepLifecycle.Why.of("TimedOut",
                    "it ran longer than its timeout of " + length(timeouts.run())), true);
            case ASSIGNED -> attempts.lost(task, step, StepLifecycle.Why.of("StartTimeout",
                    "the agent did not begin within " + length(timeouts.start())), true);
            case RUNNING -> attempts.lost(task, step, StepLifecycle.Why.of("TimedOut",
                    "the agent did not report the end of its timeout of " + length(timeouts.run())), true);
            // It may still be running: a step that must not run twice cannot go to another agent.
            case CANCELLING -> attempts.lost(task, step,
                    StepLifecycle.Why.of("AgentLost", "its agent did not say that it had stopped it"), false);
            // Only the own step of a vote on patches has a deadline in this phase.
            case BLOCKED -> attempts.answers().patches().timeLimitPassed(task);
            case DECIDING, QUEUED, SUSPENDED, FINISHED ->
                throw new IllegalStateException("a step that stands still has no deadline: " + task.uid());
        }
    }

    /** Formats a duration, for example {@code 1m30s}. */
    private static String length(@Nullable Duration duration) {
        return duration == null ? "" : Durations.format(duration);
    }
}
