package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.leader.dispatch.Dispatcher;
import io.claudeflow.swarm.hivemind.leader.term.Admission;
import io.claudeflow.swarm.hivemind.leader.term.LeaderMetrics;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.AnswerVote;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.task.LedgerBytes;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.hivemind.scheduler.Slot;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Submitted.Outcome;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.SwarmModels;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.taskjson.TaskPlan;
import io.claudeflow.swarm.taskjson.TaskPlanner;
import io.claudeflow.swarm.taskjson.TaskSource;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks planned tasks and their changes against the state of the swarm, and writes them into the log. */
public final class TaskSubmissions {
    private static final String NAMELESS = "task";

    private final String cluster;
    private final LedgerView view;
    private final Admission admission;
    private final TermProposer log;
    private final Dispatcher dispatch;
    private final StoredData storedData;
    private final LeaderMetrics meters;

    public TaskSubmissions(String cluster, LedgerView view, TermProposer log, Dispatcher dispatch,
            StoredData storedData, LeaderMetrics meters, Admission admission) {
        this.cluster = cluster;
        this.view = view;
        this.admission = admission;
        this.log = log;
        this.dispatch = dispatch;
        this.storedData = storedData;
        this.meters = meters;
    }

    /** Completes the short name of an agent in a client's spec, as the mesh operator does for a SwarmTask. */
    public TaskSpec withFullName(TaskSpec spec) {
        var matching = spec.matching()
                .withFullName(cluster, name -> view.agents().stream().anyMatch(agent -> agent.name().equals(name)));
        return matching.equals(spec.matching()) ? spec : spec.with(matching);
    }

    /** A client's task that counts for the given account. */
    public Task.About about(String uid, String name, String submitter, TaskSpec spec, String traceparent,
            String person) {
        var trust = view.trust();
        return new Task.About(uid, TaskOrigin.CLIENT, trust == null ? "" : trust.namespace(),
                name.isEmpty() ? NAMELESS : name, submitter, 1, spec, traceparent, person);
    }

    /**
     * Writes a task; if an agent is free, its assignment is part of the same entry. Returns Submitted or Refused; fails with Invalid,
     * Exhausted or the log's own failure.
     */
    public Future<LedgerResult> submit(Task.About about) {
        return submit(about, Admission.Work.NEW);
    }

    /** The same for any kind of work. A repeated submission needs no room. */
    public Future<LedgerResult> submit(Task.About asked, Admission.Work work) {
        // The mesh operator has done both for a SwarmTask, with a list that may be newer.
        boolean needsModels = asked.origin() != TaskOrigin.KUBERNETES && view.task(asked.uid()) == null;
        var settings = view.settings();
        var about = needsModels ? asked.with(settings.models().complete(asked.spec())) : asked;
        var unknown = needsModels && settings.generation() > 0
                ? settings.models().problem(about.spec().llm().models())
                : null;
        var problem = unknown == null
                ? problem(about)
                : new SwarmException(ErrorCode.INVALID, "languageModels: " + unknown);
        if (problem != null) {
            return Future.failedFuture(problem);
        }
        return view.task(about.uid()) != null
                ? write(about, true)
                : admission.admit(work, LedgerBytes.submitted(about), () -> write(about.withDefaultBudget(), false));
    }

    private Future<LedgerResult> write(Task.About about, boolean known) {
        var plain = !about.spec().place().job() && about.spec().workflow().none()
                && about.spec().strategy() != Strategy.CONSENSUS && about.spec().strategy() != Strategy.ADAPTIVE;
        var proposed = known || !plain ? null : dispatch.choose(about);
        return log.submit(new LedgerCommand.Submit(about, proposed)).onComplete(written -> {
            if (proposed != null) {
                dispatch.settled(Slot.of(proposed.agentUid(), about.spec(), ""));
            }
            if (written.succeeded() && written.result() instanceof LedgerResult.Submitted(var outcome, _)
                    && outcome == Outcome.ACCEPTED) {
                meters.submitted(about.origin());
            }
        });
    }

    /**
     * Writes a submitter's change of a task. Fails with Invalid when a changed spec comes too late or cannot be run: the task keeps its old
     * spec. 
     */
    public Future<LedgerResult> update(LedgerCommand.Update update) {
        var known = view.task(update.taskUid());
        var spec = known == null || update.spec() == null ? update.spec() : withModels(update.spec(), known.spec());
        var budget = changed(known, update.budget());
        var plain = new LedgerCommand.Update(update.taskUid(), update.generation(), update.suspend(), update.priority(),
                null, budget);
        if (known == null || spec == null || update.generation() <= known.about().generation()
                || known.does(spec, view.settings().topology())) {
            return log.submit(plain);
        }
        var problem = known.begun() ? tooLate() : problemOfChange(known, spec);
        if (problem != null) {
            return log.submit(plain).compose(_ -> Future.failedFuture(problem));
        }
        var changed = new LedgerCommand.Update(update.taskUid(), update.generation(), update.suspend(),
                update.priority(), spec, update.budget());
        return change(known, spec, changed).compose(result -> result instanceof LedgerResult.Done
                ? Future.failedFuture(tooLate())
                : Future.succeededFuture(result));
    }

    /** A changed task keeps the default models that it has got, even if the swarm has others by now. */
    private TaskSpec withModels(TaskSpec changed, TaskSpec before) {
        var models = SwarmModels.takesTurns(before)
                ? new SwarmModels(List.of(), before.llm().models())
                : view.settings().models();
        return models.complete(changed);
    }

    /** Writes a rerun. Returns Done or Refused; fails as {@link #submit} does. */
    public Future<LedgerResult> rerun(HivemindCommand.RerunTask rerun) {
        var known = view.task(rerun.taskUid());
        // The ledger refuses or ignores any other rerun, whose names may no longer match.
        var ended = known != null && known.terminal() && rerun.generation() > known.about().generation() ? known : null;
        List<String> named;
        try {
            named = ended == null ? List.of() : NamedSteps.paths(ended, rerun.items());
        } catch (SwarmException e) {
            return Future.failedFuture(e);
        }
        return storedData.repeated(rerun, known, named)
                .compose(again -> write(new LedgerCommand.Rerun(rerun.taskUid(), rerun.generation(), rerun.all(),
                        rerun.parameters(), again, changed(known, rerun.budget()),
                        known == null ? Map.of() : TaskScripts.changed(known.spec(), rerun.corrections()),
                        known != null && known.spec().strategy() == Strategy.CONSENSUS,
                        ended == null ? List.of() : NamedSteps.fresh(ended, rerun.all(), named))));
    }

    /** Null if the task has that budget already. */
    private static @Nullable TaskBudget changed(@Nullable Task task, @Nullable TaskBudget budget) {
        return task == null || task.spec().llm().budget().equals(budget) ? null : budget;
    }

    private Future<LedgerResult> write(LedgerCommand.Rerun rerun) {
        var known = view.task(rerun.taskUid());
        var misfit = known == null ? null : TaskScripts.problem(known.spec(), rerun.corrections());
        if (misfit != null) {
            return Future.failedFuture(new SwarmException(ErrorCode.INVALID, misfit));
        }
        var problem = known == null
                ? null
                : problemOfChange(known, rerun.applyTo(known.spec()));
        if (problem != null) {
            return Future.failedFuture(problem);
        }
        return known == null
                ? log.submit(rerun)
                : change(known, rerun.applyTo(known.spec()), rerun);
    }

    /** Writes a command that gives a task another spec, which needs room only if it is larger. */
    private Future<LedgerResult> change(Task task, TaskSpec spec, LedgerCommand command) {
        long growth = LedgerBytes.submitted(task.about().with(spec)) - LedgerBytes.submitted(task.about());
        return growth <= 0
                ? log.submit(command)
                : admission.admit(Admission.Work.CONTINUED, growth, () -> log.submit(command));
    }

    private static SwarmException tooLate() {
        return new SwarmException(ErrorCode.INVALID, "it had begun before it was changed, and goes on as it was;"
                + " delete it and apply it again, or apply it under another name");
    }

    private @Nullable SwarmException problemOfChange(Task task, TaskSpec spec) {
        return TaskPlanner.plan(spec, source(task.about().origin())) instanceof TaskPlan.Refused refused
                ? refused.error()
                : problem(task.about().with(spec));
    }

    /** The members of the bus have the rights of people. */
    public static TaskSource source(TaskOrigin origin) {
        return origin == TaskOrigin.KUBERNETES ? TaskSource.SWARMTASK : TaskSource.PERSON;
    }

    private @Nullable SwarmException problem(Task.About about) {
        if (about.uid().isBlank()) {
            return new SwarmException(ErrorCode.INVALID, "taskUid: is empty");
        }
        var edge = dispatch.obstacle(about);
        if (edge != null) {
            return new SwarmException(TaskRequests.TOPOLOGY_FORBIDS, edge);
        }
        if (about.spec().strategy() == Strategy.CONSENSUS || about.spec().strategy() == Strategy.ADAPTIVE) {
            try {
                AnswerVote.rules(about.spec(), view.settings().consensus());
            } catch (IllegalArgumentException e) {
                return new SwarmException(ErrorCode.INVALID, "consensus." + e.getMessage());
            }
        }
        var excess = TaskLimits.problem(about.spec());
        return excess == null ? null : new SwarmException(ErrorCode.INVALID, excess);
    }
}
