package io.claudeflow.swarm.hivemind.leader;

import io.claudeflow.swarm.hivemind.leader.agents.AgentMessageRouter;
import io.claudeflow.swarm.hivemind.leader.agents.AgentSessionHandler;
import io.claudeflow.swarm.hivemind.leader.agents.BallotHandler;
import io.claudeflow.swarm.hivemind.leader.agents.ReusableResults;
import io.claudeflow.swarm.hivemind.leader.agents.ScriptRequestHandler;
import io.claudeflow.swarm.hivemind.leader.agents.StepReportHandler;
import io.claudeflow.swarm.hivemind.leader.callers.CallerAuthenticator;
import io.claudeflow.swarm.hivemind.leader.connections.AgentFrames;
import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.leader.connections.ProgressThrottle;
import io.claudeflow.swarm.hivemind.leader.decisions.AwaitedVoters;
import io.claudeflow.swarm.hivemind.leader.decisions.BallotTasks;
import io.claudeflow.swarm.hivemind.leader.decisions.CandidateAnswers;
import io.claudeflow.swarm.hivemind.leader.decisions.DecisionService;
import io.claudeflow.swarm.hivemind.leader.decisions.ModelJudges;
import io.claudeflow.swarm.hivemind.leader.dispatch.Dispatcher;
import io.claudeflow.swarm.hivemind.leader.dispatch.PlacementReport;
import io.claudeflow.swarm.hivemind.leader.dispatch.StepsByAgent;
import io.claudeflow.swarm.hivemind.leader.dispatch.SubtaskConditions;
import io.claudeflow.swarm.hivemind.leader.dispatch.TopologyReport;
import io.claudeflow.swarm.hivemind.leader.llm.GatewayRequests;
import io.claudeflow.swarm.hivemind.leader.tasks.ClientSessionHandler;
import io.claudeflow.swarm.hivemind.leader.tasks.StoredData;
import io.claudeflow.swarm.hivemind.leader.tasks.TaskChangeFeed;
import io.claudeflow.swarm.hivemind.leader.tasks.TaskService;
import io.claudeflow.swarm.hivemind.leader.tasks.TaskSubmissions;
import io.claudeflow.swarm.hivemind.leader.term.Admission;
import io.claudeflow.swarm.hivemind.leader.term.LeaderMetrics;
import io.claudeflow.swarm.hivemind.leader.term.LedgerTrimmer;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerChange;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.membership.MembershipReconciler;
import io.claudeflow.swarm.hivemind.port.AgentSessions;
import io.claudeflow.swarm.hivemind.port.ClientSessions;
import io.claudeflow.swarm.hivemind.port.JoinGroupTransport;
import io.claudeflow.swarm.hivemind.port.LeaderServices;
import io.claudeflow.swarm.hivemind.port.Role;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.hivemind.scheduler.LearnedCosts;
import io.claudeflow.swarm.hivemind.scheduler.Scheduler;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.task.v1.ClientFrame;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the leader does during one term. The transports, the event bus and the HTTP API call it until {@link #end}; then the
 * {@link Coordinator} registers another role.
 */
final class Leadership implements AgentSessions, ClientSessions, Role {

    private final LeaderDependencies needs;
    private final LedgerView view;
    private final long term;
    private final TermProposer log;
    private final LedgerTrimmer trimmer;
    private final LeaderMetrics meters;
    private final ConnectedAgents sessions;
    private final StepsByAgent stepsByAgent;
    private final ProgressThrottle progress = new ProgressThrottle();
    private final Dispatcher dispatch;
    private final LearnedCosts costs;
    private final ExperienceStore experience;
    private final AgentSessionHandler agentSessions;
    private final AgentMessageRouter messages;
    private final SubtaskConditions subtasks;
    private final StoredData storedData;
    private final TaskChangeFeed taskChanges;
    private final MembershipReconciler members;
    private final BusCommandHandler commands;
    private final ClientSessionHandler clients;
    private final TaskService requests;
    private final GatewayRequests gateway;
    private final DecisionService decisions;
    private final CandidateAnswers candidates;
    private final BallotTasks polls;
    private final LeaderServices services;
    private final StatePublisher states;
    private final LoadPublisher load;
    private final Ticks ticks;
    private final ModelJudges judges;

    Leadership(LeaderDependencies needs, LedgerView view, long term, long reconnectDeadline) {
        this.needs = needs;
        this.view = view;
        this.term = term;
        meters = needs.meters();
        var config = needs.config();
        var ledger = needs.log();
        var transport = needs.agentTransport();
        long now = now();
        log = new TermProposer(ledger, meters);
        var admission = new Admission(view, ledger::volume, config.heap());
        sessions = new ConnectedAgents(now, reconnectDeadline, transport);
        stepsByAgent = new StepsByAgent(view);
        taskChanges = new TaskChangeFeed(view);
        subtasks = new SubtaskConditions(log, needs.conditions(), needs.answers(), needs.memory());
        storedData = new StoredData(needs.memory());
        members = new MembershipReconciler(ledger.group(), view::membership);
        var frames = new AgentFrames(view.epoch());
        var scheduler = new Scheduler(config.cluster());
        dispatch = new Dispatcher(view, log, transport, sessions, scheduler, stepsByAgent, progress, frames, admission);
        costs = scheduler.costs();
        var placements = new PlacementReport(view, scheduler, dispatch.cordons()::has, log::now);
        var submissions = new TaskSubmissions(config.cluster(), view, log, dispatch, storedData, meters,
                admission);
        trimmer = new LedgerTrimmer(view, admission, log);
        var scripts = new ScriptRequestHandler(view, submissions, sessions, needs.variables());
        var callers = new CallerAuthenticator(view, needs.verifier());
        decisions = new DecisionService(view, log, callers, dispatch::positions, meters, admission, now);
        candidates = new CandidateAnswers(view, log, decisions, needs.answers());
        var voters = new AwaitedVoters(view, log, stepsByAgent, uid -> sessions.mayStillReconnect(uid, now()));
        polls = new BallotTasks(view, submissions, needs.answers(), voters);
        judges = new ModelJudges(view, log, submissions, needs.answers(), voters);
        messages = new AgentMessageRouter(config.cluster(), view, sessions, dispatch::positions, meters, callers,
                needs.millis());
        agentSessions = new AgentSessionHandler(config, view, log, transport, needs.verifier(), sessions, stepsByAgent,
                dispatch,
                new StepReportHandler(log, sessions, progress, dispatch, frames, scripts,
                        messages, new BallotHandler(decisions, sessions), candidates::digest,
                        new ReusableResults(view, needs.memory())),
                frames, voters);
        states = new StatePublisher(needs, view, term, sessions, stepsByAgent, dispatch, decisions, admission);
        var registers = new RegisterService(view, log);
        experience = new ExperienceStore(scheduler.experience(), view, registers);
        gateway = new GatewayRequests(view, log, needs.wall(), now);
        dispatch.limitConversations(gateway.usefulConversations());
        commands = new BusCommandHandler(view, log, submissions, taskChanges, decisions,
                registers, placements, costs, dispatch, voters, gateway, new DataWriters(view, stepsByAgent),
                states::presence,
                ledger::certain);
        clients = new ClientSessionHandler(config, view, log, needs.clientTransport(), callers, submissions);
        requests = new TaskService(view, log, callers, submissions, placements, needs.memory(), now);
        services = new LeaderServices(requests, decisions, messages, gateway::usage,
                new TopologyReport(view, dispatch::positions, sessions, stepsByAgent)::get);
        load = new LoadPublisher(needs, view, dispatch, candidates);
        ticks = new Ticks(needs, view, log, stepsByAgent);
    }

    private long now() {
        return needs.millis().getAsLong();
    }

    /** Takes over: queues or tracks every step in the ledger, and writes the lease into the log. */
    void begin() {
        // These writes come first, so that the present rules apply to everything that this leader proposes.
        Stream.of(Registers.CONVERSATIONS, Registers.SUSPENSIONS)
                .filter(name -> view.registers().get(name).version() == 0)
                .forEach(name -> log.insist(new LedgerCommand.WriteRegister(name, 0, "1")));
        experience.tick(log.now());
        view.tasks().forEach(task -> {
            dispatch.changed(null, task);
            load.changed(null, task);
            candidates.changed(null, task);
            subtasks.changed(null, task);
        });
        meters.totals(view.totals());
        decisions.begin();
        polls.begin();
        List.copyOf(view.decisions()).forEach(judges::changed);
        var config = needs.config();
        log.note(new LedgerCommand.Lead(term, config.ordinal(), config.lease().duration().toMillis()));
        ticks.active();
    }

    @Override
    public void opened(SessionId id) {
        ticks.active();
        sessions.open(id);
    }

    @Override
    public void frames(SessionId id, List<AgentFrame> frames) {
        var session = sessions.get(id);
        if (session != null) {
            agentSessions.frames(session, frames, now(), needs.wall().instant());
            dispatch.schedule();
        }
        publishIfDue(false);
    }

    @Override
    public void closed(SessionId id) {
        var session = sessions.get(id);
        var who = session == null ? null : session.registered;
        if (session != null && sessions.close(session) && who != null) {
            dispatch.leave(who.agentUid());
        }
        publishIfDue(false);
    }

    @Override
    public void said(long client, List<ClientFrame> frames) {
        ticks.active();
        clients.said(client, frames);
        dispatch.schedule();
    }

    @Override
    public void left(long client) {
        clients.left(client);
    }

    @Override
    public Future<HivemindReply> handle(HivemindCommand command) {
        return commands.handle(command, now());
    }

    @Override
    public JoinGroupTransport.Answer join(JoinGroupTransport.Request request) {
        ticks.active();
        return members.join(request, now());
    }

    @Override
    public @Nullable LeaderServices services() {
        return needs.log().certain() ? services : null;
    }

    @Override
    public int leader() {
        return needs.log().certain() ? needs.config().ordinal() : -1;
    }

    /** An entry was applied: updates the view and acts on each change. */
    void applied(ApplyResult entry) {
        ticks.active();
        long now = now();
        boolean moved = false;
        for (var change : entry.changes()) {
            switch (change) {
                case LedgerChange.TaskChanged(var task) -> {
                    var before = view.task(task.uid());
                    view.take(change);
                    dispatch.changed(before, task);
                    load.changed(before, task);
                    candidates.changed(before, task);
                    subtasks.changed(before, task);
                    storedData.changed(before, task);
                    ended(before, task);
                }
                case LedgerChange.TaskGone(var tombstone) -> {
                    var before = view.task(tombstone.taskUid());
                    view.take(change);
                    dispatch.changed(before, null);
                    load.changed(before, null);
                }
                case LedgerChange.TaskSettled(var uid) -> {
                    var before = view.task(uid);
                    view.take(change);
                    dispatch.changed(before, null);
                    load.changed(before, null);
                }
                case LedgerChange.AgentDeclared(var agent) -> {
                    boolean known = view.agent(agent.uid()) != null;
                    view.take(change);
                    agentSessions.declared(agent, known, now);
                    clients.declared(agent);
                    moved = true;
                }
                case LedgerChange.AgentGone(var uid) -> {
                    view.take(change);
                    agentSessions.gone(uid);
                    clients.gone(uid);
                    moved = true;
                }
                case LedgerChange.PresenceChanged(var agent) -> {
                    view.take(change);
                    agentSessions.presence(agent);
                    moved = true;
                }
                case LedgerChange.ArrangementChanged _ -> {
                    view.take(change);
                    moved = true;
                }
                case LedgerChange.DrainChanged(var drain) -> {
                    view.take(change);
                    if (!drain.drained()) {
                        agentSessions.drain(Math.max(0, drain.deadline() - entry.time()));
                    }
                }
                case LedgerChange.DecisionChanged(var decision) -> {
                    var before = view.decision(decision.id());
                    view.take(change);
                    decisions.changed(before, decision);
                    polls.changed(decision);
                    judges.changed(decision);
                }
                case LedgerChange.DecisionGone _,LedgerChange.QueenChanged _,LedgerChange.TrustChanged _,LedgerChange.MembershipChanged _,LedgerChange.RegisterChanged _,LedgerChange.LlmChange _ ->
                    view.take(change);
            }
        }
        if (moved) {
            dispatch.arrange();
            candidates.moved();
        }
        candidates.look();
        var totals = view.totals();
        view.applied(entry);
        if (totals != view.totals()) {
            meters.totals(view.totals());
        }
        taskChanges.wake(now);
        dispatch.schedule();
        publishIfDue(false);
    }

    private void ended(@Nullable Task before, Task task) {
        if (task.terminal() && (before == null || !before.terminal())) {
            meters.ended(task);
            clients.ended(task);
            requests.ended(task);
            polls.ended(task);
        }
    }

    void tick() {
        long now = now();
        var wall = needs.wall().instant();
        agentSessions.tick(now, wall);
        clients.tick(wall);
        requests.tick(now);
        messages.tick();
        decisions.tick(now, wall);
        polls.tick(now);
        judges.tick(now);
        gateway.tick(now);
        dispatch.sender().deferred().tick(now, gateway::hasCall, gateway::isHeldBack);
        members.tick(now);
        log.tick(now);
        trimmer.tick();
        progress.due(now).forEach(log::note);
        experience.tick(log.now());
        dispatch.limitConversations(gateway.usefulConversations());
        dispatch.retry();
        dispatch.cordons().expire(now);
        costs.expire(now);
        load.tick(gateway.limited(now) || dispatch.holdsBackConversations());
        taskChanges.wake(now);

        ticks.tick(now);
        publishIfDue(true);

    }

    /** @param tick whether to look also for changes that may wait for the next tick */
    private void publishIfDue(boolean tick) {
        if (states.due(tick)) {
            publish();
        }
    }

    /** Publishes the state of the swarm. */
    void publish() {
        states.publish();
        meters.observed(clients.connected(), view.tasks().size(), load.pendingTasks());
    }

    void end() {
        log.close();
        members.end();
        taskChanges.close();
        requests.end();
        gateway.end();
        messages.end();
        decisions.end();
        ticks.stop();
        meters.observed(null, Map.of());
    }
}
