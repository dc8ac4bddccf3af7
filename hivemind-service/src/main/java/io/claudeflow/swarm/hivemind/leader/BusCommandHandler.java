package io.claudeflow.swarm.hivemind.leader;

import io.claudeflow.swarm.hivemind.leader.decisions.AwaitedVoters;
import io.claudeflow.swarm.hivemind.leader.decisions.DecisionService;
import io.claudeflow.swarm.hivemind.leader.dispatch.Dispatcher;
import io.claudeflow.swarm.hivemind.leader.dispatch.PlacementReport;
import io.claudeflow.swarm.hivemind.leader.llm.GatewayRequests;
import io.claudeflow.swarm.hivemind.leader.tasks.RunArchive;
import io.claudeflow.swarm.hivemind.leader.tasks.TaskChangeFeed;
import io.claudeflow.swarm.hivemind.leader.tasks.TaskSubmissions;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.swarm.Decisions;
import io.claudeflow.swarm.hivemind.ledger.swarm.Membership;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskOutputs;
import io.claudeflow.swarm.hivemind.port.DecisionRequests;
import io.claudeflow.swarm.hivemind.scheduler.LearnedCosts;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.taskjson.TaskPlan;
import io.claudeflow.swarm.taskjson.TaskPlanner;
import io.claudeflow.swarm.voting.Question;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles commands that arrive over the event bus: translates them into commands of the ledger, or reads the leader's view. */
final class BusCommandHandler {
    private final LedgerView view;
    private final TermProposer log;
    private final TaskSubmissions submissions;
    private final TaskChangeFeed taskChanges;
    private final DecisionService decisions;
    private final RegisterService registers;
    private final PlacementReport placements;
    private final LearnedCosts costs;
    private final AwaitedVoters voters;
    private final Dispatcher dispatch;
    private final GatewayRequests gateway;
    private final DataWriters writers;
    private final Supplier<HivemindReply> presence;
    private final BooleanSupplier certain;

    BusCommandHandler(LedgerView view, TermProposer log, TaskSubmissions submissions, TaskChangeFeed taskChanges,
            DecisionService decisions,
            RegisterService registers, PlacementReport placements, LearnedCosts costs,
            Dispatcher dispatch, AwaitedVoters voters, GatewayRequests gateway, DataWriters writers,
            Supplier<HivemindReply> presence,
            BooleanSupplier certain) {
        this.view = view;
        this.log = log;
        this.submissions = submissions;
        this.taskChanges = taskChanges;
        this.decisions = decisions;
        this.registers = registers;
        this.placements = placements;
        this.costs = costs;
        this.voters = voters;
        this.gateway = gateway;
        this.writers = writers;
        this.dispatch = dispatch;
        this.presence = presence;
        this.certain = certain;
    }

    Future<HivemindReply> handle(HivemindCommand command, long now) {
        return switch (command) {
            case HivemindCommand.TrustUpdate trust -> commit(new LedgerCommand.UpdateTrust(new Trust(trust.issuer(),
                    trust.audience(), trust.namespace(), trust.serviceAccount(), trust.userAccount(),
                    trust.jobAccount(), trust.jwks())));
            case HivemindCommand.DeclareAgents(var agents, var asOf) -> reply(voters.declare(agents, asOf));
            case HivemindCommand.RemoveAgents(var pods, var reason) -> reply(voters.remove(pods, reason));
            case HivemindCommand.SubmitTask submit -> submit(submit);
            case HivemindCommand.CancelTask(var uid, var reason) -> commit(new LedgerCommand.Cancel(uid, reason));
            case HivemindCommand.UpdateTask update ->
                reply(submissions.update(new LedgerCommand.Update(update.taskUid(),
                        update.generation(), update.suspend(), update.priority(), update.spec(), update.budget())));
            case HivemindCommand.RerunTask rerun -> reply(submissions.rerun(rerun));
            case HivemindCommand.JobReport report -> commit(new LedgerCommand.JobReport(report.step(), report.phase(),
                    report.exitCode(), report.reason(), report.message()));
            case HivemindCommand.TailTasks tail -> taskChanges.read(tail, now);
            case HivemindCommand.AckTasks(var acks) -> commit(new LedgerCommand.Ack(acks));
            case HivemindCommand.DrainSwarm(var deadline, var reason) ->
                commit(new LedgerCommand.BeginDrain(deadline.toMillis(), reason));
            case HivemindCommand.SetMembership(var replicas, var generation) ->
                commit(new LedgerCommand.SetMembership(new Membership(replicas, generation)));
            case HivemindCommand.SetTopology(var topology, var ringOrder, var consensus, var generation, var models) ->
                commit(new LedgerCommand.SetTopology(
                        new SwarmSettings(topology, ringOrder, consensus, generation, models)));
            case HivemindCommand.ProposeDecision propose -> propose(propose);
            case HivemindCommand.ReadDecision(var id, var longest) -> present(() -> decisions.read(id, longest)
                    .map(made -> new HivemindReply.Decision(Decisions.state(made))));
            case HivemindCommand.ReadPlacement(var uid) ->
                read(uid, task -> new HivemindReply.Placement(placements.of(task)));
            case HivemindCommand.ReadArtifacts(var uid, var subtasks) ->
                read(uid, task -> new TaskOutputs(task).artifacts(subtasks));
            case HivemindCommand.ReadEvidence(var uid) ->
                read(uid, task -> VoteSummary.evidence(task, view.decision(uid)));
            case HivemindCommand.CheckHolder(var uid, var agent) -> present(() -> writers.checkHolder(uid, agent));
            case HivemindCommand.CheckLogWriter(var uid, var agent) ->
                present(() -> writers.checkLogWriter(uid, agent));
            case HivemindCommand.FindTasks(var uids) -> present(() -> Future.succeededFuture(found(uids, _ -> true)));
            case HivemindCommand.FindUploadsInUse(var names) -> present(() -> Future.succeededFuture(
                    found(names, task -> !task.terminal() || task.about().origin() != TaskOrigin.KUBERNETES)));
            case HivemindCommand.ReadRuns(var uid, var after, var whole) ->
                read(uid, task -> RunArchive.page(task, after, whole));
            case HivemindCommand.ReadRegister(var name) -> present(() -> registers.read(name));
            case HivemindCommand.WriteRegister(var name, var expected, var value) ->
                registers.write(new LedgerCommand.WriteRegister(name, expected, value));
            case HivemindCommand.ReadDurations() ->
                Future.succeededFuture(new HivemindReply.StepDurations(dispatch.durations()));
            case HivemindCommand.SetCosts set -> {
                costs.set(set, now);
                yield Future.succeededFuture(new HivemindReply.Committed(view.seq()));
            }
            case HivemindCommand.CordonAgents(var agents, var lifetime) -> present(() -> Future
                    .succeededFuture(
                            new HivemindReply.BusyAgents(dispatch.cordons().add(agents, now + lifetime.toMillis()))));
            case HivemindCommand.ExchangeCalls calls -> present(() -> gateway.exchange(calls, now));
            case HivemindCommand.AwaitVerdicts await -> present(() -> gateway.await(await, now));
            case HivemindCommand.AdmitToolCall call -> present(() -> gateway.admit(call));
            case HivemindCommand.ReadPresence() -> Future.succeededFuture(presence.get());
            case HivemindCommand.ReadCredentials() -> present(() -> Future.succeededFuture(credentials()));
        };
    }

    /** Refuses a read while another replica may lead already: this view could be out of date. */
    private Future<HivemindReply> present(Supplier<Future<HivemindReply>> read) {
        return certain.getAsBoolean() ? read.get() : Future.succeededFuture(new HivemindReply.NotLeader(-1));
    }

    private Future<HivemindReply> read(String uid, Function<Task, HivemindReply> query) {
        var task = view.task(uid);
        return present(() -> task == null
                ? Future.failedFuture(new SwarmException(ErrorCode.NOT_FOUND, "there is no task " + uid))
                : Future.succeededFuture(query.apply(task)));
    }

    private HivemindReply found(Set<String> taskUids, Predicate<Task> counts) {
        return new HivemindReply.FoundTasks(view.tasks()
                .stream()
                .filter(counts)
                .flatMap(task -> Stream.concat(Stream.of(task.uid().split("/", 2)[0]),
                        Stream.concat(task.spec().workspace().uploads(),
                                Stream.ofNullable(ItemSettings.of(task.spec().agentFields()).each().data()))))
                .filter(taskUids::contains)
                .collect(Collectors.toSet()));
    }

    /**
     * If two agents name the same pod, the first counts: an agent that was created again may still hold its former pod, under the same
     * name.
     */
    private HivemindReply credentials() {
        return new HivemindReply.Credentials(view.trust(), view.agents()
                .stream()
                .collect(Collectors.toMap(agent -> agent.declaration().podUid(), Agent::name, (name, _) -> name)));
    }

    private Future<HivemindReply> propose(HivemindCommand.ProposeDecision propose) {
        return decisions
                .propose(new DecisionRequests.Caller(propose.creator(), null),
                        new DecisionRequests.Draft(propose.id(), Question.of(propose.question(), List.of()),
                                propose.consensus()))
                .map(opened -> new HivemindReply.Decision(Decisions.state(opened.decision().decision())));
    }

    private Future<HivemindReply> submit(HivemindCommand.SubmitTask submit) {
        var plan = TaskPlanner.plan(submit.spec(), TaskSubmissions.source(submit.origin()));
        if (plan instanceof TaskPlan.Refused refused) {
            return Future.failedFuture(refused.error());
        }
        return reply(submissions.submit(new Task.About(submit.taskUid(), submit.origin(), submit.namespace(),
                submit.name(), submit.submitter(), submit.generation(), plan.orThrow(), submit.traceparent(),
                submit.submittedBy())));
    }

    private Future<HivemindReply> commit(LedgerCommand command) {
        return reply(log.submit(command));
    }

    private Future<HivemindReply> reply(Future<LedgerResult> written) {
        return written.compose(result -> switch (result) {
            case LedgerResult.Done(long seq) -> Future.succeededFuture(new HivemindReply.Committed(seq));
            case LedgerResult.Submitted(var outcome, long seq) ->
                Future.succeededFuture(new HivemindReply.Submitted(outcome, seq));
            case LedgerResult.Verdict _,LedgerResult.Receipt _,LedgerResult.Registered _ ->
                Future.succeededFuture(new HivemindReply.Committed(view.seq()));
            case LedgerResult.Refused(var code, var message) ->
                Future.failedFuture(new SwarmException(code, message));
        });
    }
}
