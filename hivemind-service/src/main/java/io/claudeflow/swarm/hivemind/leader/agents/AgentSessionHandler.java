package io.claudeflow.swarm.hivemind.leader.agents;

import io.claudeflow.swarm.hivemind.leader.callers.TokenExpiryGrace;
import io.claudeflow.swarm.hivemind.leader.connections.AgentFrames;
import io.claudeflow.swarm.hivemind.leader.connections.AgentSession;
import io.claudeflow.swarm.hivemind.leader.connections.AgentSession.Registered;
import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.leader.decisions.AwaitedVoters;
import io.claudeflow.swarm.hivemind.leader.dispatch.Dispatcher;
import io.claudeflow.swarm.hivemind.leader.dispatch.StepsByAgent;
import io.claudeflow.swarm.hivemind.leader.term.LeaderConfig;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.port.AgentTransport;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Heartbeat;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.token.TokenVerifier;
import io.claudeflow.swarm.mesh.token.TokenVerifier.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles registrations, heartbeats and tokens of the agents; {@link StepReportHandler} handles all other frames. */
public final class AgentSessionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSessionHandler.class);
    private static final String UNKNOWN_POD = "UnknownPod";
    private static final String UNAUTHENTICATED = "Unauthenticated";
    private static final String SUPERSEDED = "Superseded";

    private final LeaderConfig config;
    private final LedgerView view;
    private final TermProposer log;
    private final AgentTransport transport;
    private final TokenVerifier verifier;
    private final ConnectedAgents sessions;
    private final StepsByAgent stepsByAgent;
    private final Dispatcher dispatch;
    private final StepReportHandler reports;
    private final AgentFrames frames;
    private final AwaitedVoters voters;

    public AgentSessionHandler(LeaderConfig config, LedgerView view, TermProposer log, AgentTransport transport,
            TokenVerifier verifier,
            ConnectedAgents sessions, StepsByAgent stepsByAgent, Dispatcher dispatch, StepReportHandler reports,
            AgentFrames frames, AwaitedVoters voters) {
        this.config = config;
        this.view = view;
        this.log = log;
        this.transport = transport;
        this.verifier = verifier;
        this.sessions = sessions;
        this.stepsByAgent = stepsByAgent;
        this.dispatch = dispatch;
        this.reports = reports;
        this.frames = frames;
        this.voters = voters;
    }

    /**
     * Handles an agent's frames. A registration is reconciled last, so that results that arrive with it are written before steps are sent
     * again.
     */
    public void frames(AgentSession session, List<AgentFrame> said, long now, Instant wall) {
        Register registration = null;
        for (var frame : said) {
            if (frame.hasRegister()) {
                registration = register(session, frame.getRegister(), now) ? frame.getRegister() : null;
                continue;
            }
            var who = session.registered;
            if (who == null) {
                continue;
            }
            sessions.heard(who.agentUid(), now);
            if (frame.hasHeartbeat()) {
                heartbeat(session, who, frame.getHeartbeat());
            } else {
                reports.take(session, who, frame, now);
            }
        }
        var who = session.registered;
        if (registration != null && who != null && sessions.of(who.agentUid()) == session) {
            reconcile(who, registration, now);
        }
    }

    private boolean register(AgentSession session, Register register, long now) {
        var trust = view.trust();
        if (trust == null) {
            return refuse(session, UNKNOWN_POD, "no token issuer is trusted yet");
        }
        return switch (verifier.verify(register.getToken(), trust)) {
            case Verification.Agent agent -> welcome(session, register, agent, now);
            case Verification.User _ -> refuse(session, UNAUTHENTICATED, "the token is a person's, not an agent's");
            // The agent reconnects with its pod's renewed token.
            case Verification.Expired _ -> end(session);
            case Verification.UnknownKey(String key) ->
                refuse(session, UNKNOWN_POD, "the token's key " + key + " is not trusted yet");
            case Verification.Rejected(String reason) -> refuse(session, UNAUTHENTICATED, reason);
        };
    }

    private boolean welcome(AgentSession session, Register register, Verification.Agent verified, long now) {
        var agent = view.agentOfPod(verified.podUid());
        if (agent == null) {
            return refuse(session, UNKNOWN_POD, "pod " + verified.podName() + " is not declared as an agent");
        }
        var open = sessions.of(agent.uid());
        if (open != null && open.registered != null && open.registered.newerThan(register)) {
            return refuse(session, SUPERSEDED, "a later stream of the same process is open already");
        }
        session.registered = new Registered(agent.uid(), verified.podUid(), register.getSession(),
                register.getStream(), verified.expires());
        session.otherRelease = !Release.isCurrent(register.getVersion());
        var before = sessions.connect(agent.uid(), session);
        if (before != null) {
            before.registered = null;
            refuse(before, SUPERSEDED, "a newer session of the same pod took over");
        }
        sessions.heard(agent.uid(), now);
        voters.registered(agent, session.otherRelease);
        transport.send(session.id, AgentFrames.welcome(agent.uid(), agent.name(),
                agent.declaration().slots(), config));
        var drain = view.drain();
        if (drain != null) {
            transport.send(session.id, AgentFrames.drain(Math.max(0, drain.deadline() - log.now())));
        }
        LOG.atInfo()
                .addKeyValue("agent", agent.name())
                .addKeyValue("replica", session.id.replica())
                .addKeyValue("running", register.getRunningCount())
                .log("agent registered");
        if (register.getRunningCount() > 0) {
            sessions.returnedWithSteps(agent.uid(), now);
        }
        return true;
    }

    /** Compares the steps that the agent holds in the ledger with those that it says it runs, and corrects the differences. */
    private void reconcile(Registered who, Register register, long now) {
        var agent = view.agent(who.agentUid());
        if (agent == null) {
            return;
        }
        var running = new LinkedHashSet<Step>(register.getRunningList());
        var session = sessions.of(agent.uid());
        boolean restarted = false;
        for (var held : stepsByAgent.of(agent.uid())) {
            var key = held.task().key(held.step());
            var holder = held.step().holder();
            boolean runs = running.remove(frames.step(key));
            boolean here = holder != null && holder.session().equals(who.process());
            if (!runs && !here) {
                restarted = true;
            } else if (held.step().phase() == StepPhase.CANCELLING) {
                dispatch.sender().cancel(held.task(), held.step());
            } else if (!runs) {
                dispatch.sender().push(held.task(), held.step());
            }
        }
        if (agent.lost()) {
            log.note(new LedgerCommand.RegainAgent(agent.uid()));
        }
        if (session != null) {
            // The agent joins the scheduler only when its claims are decided: its free places are unknown before.
            reports.claimed(agent.uid(), running, now, () -> join(agent.uid(), session));
        }
        if (restarted) {
            log.note(new LedgerCommand.RestartAgent(agent.uid(), who.process(),
                    register.getRunningList().stream().filter(frames::current).map(AgentFrames::key).toList()));
        }
    }

    private void join(String agentUid, AgentSession session) {
        var agent = view.agent(agentUid);
        if (agent != null && sessions.of(agentUid) == session) {
            dispatch.join(agent, session);
            dispatch.schedule();
        }
    }

    private void heartbeat(AgentSession session, Registered who, Heartbeat heartbeat) {
        var trust = view.trust();
        if (!heartbeat.getToken().isEmpty() && trust != null) {
            switch (verifier.verify(heartbeat.getToken(), trust)) {
                case Verification.Agent verified when verified.podUid().equals(who.podUid()) ->
                    session.registered = who.renewed(verified.expires());
                case Verification.Agent _,Verification.User _ -> {
                    refuse(session, UNAUTHENTICATED, "the renewed token is somebody else's");
                    return;
                }
                case Verification.Rejected(String reason) -> {
                    refuse(session, UNAUTHENTICATED, reason);
                    return;
                }
                case Verification.Expired _,Verification.UnknownKey _ -> {
                    // The present token still counts; the next heartbeat may bring a valid one.
                }
            }
        }
        transport.send(session.id, AgentFrames.lease(heartbeat.getSequence()));
    }

    /** An agent was declared. Its stream stays open unless it has another pod; a new agent gets a full lease to connect. */
    public void declared(Agent agent, boolean known, long now) {
        if (!known) {
            sessions.heard(agent.uid(), now);
        }
        var session = sessions.of(agent.uid());
        var who = session == null ? null : session.registered;
        if (session == null || who == null) {
            return;
        }
        if (who.podUid().equals(agent.declaration().podUid())) {
            dispatch.join(agent, session);
        } else {
            refuse(session, SUPERSEDED, "another pod is this agent now");
        }
    }

    /** An agent was lost or is back. If it registered while its loss was being written to the log, it is reported as back at once. */
    public void presence(Agent agent) {
        if (agent.lost() && sessions.of(agent.uid()) != null) {
            log.note(new LedgerCommand.RegainAgent(agent.uid()));
        }
    }

    /** An agent's pod is gone: closes its stream, because its token is no longer valid. */
    public void gone(String agentUid) {
        var session = sessions.of(agentUid);
        if (session != null) {
            refuse(session, UNAUTHENTICATED, "the pod is no longer declared as an agent");
        }
        sessions.forget(agentUid);
        voters.gone(agentUid);
    }

    /** The swarm is drained: tells all agents to finish or hand back their steps. */
    public void drain(long millis) {
        for (var session : sessions.connected()) {
            transport.send(session.id, AgentFrames.drain(millis));
            var who = session.registered;
            if (who != null) {
                dispatch.leave(who.agentUid());
            }
        }
    }

    /** Closes streams with expired tokens, and reports silent agents as lost, so that their steps are reassigned. */
    public void tick(long now, Instant wall) {
        for (var session : sessions.connected()) {
            var who = session.registered;
            if (who == null) {
                continue;
            }
            if (sessions.silence(who.agentUid(), now) >= config.lease().lostMillis()) {
                LOG.atWarn().addKeyValue("agentUid", who.agentUid()).log("agent is silent; its stream is closed");
                end(session);
            } else if (TokenExpiryGrace.over(who.expires(), wall)) {
                LOG.atWarn()
                        .addKeyValue("agentUid", who.agentUid())
                        .log("agent's token has expired; its stream is closed");
                end(session);
            }
        }
        for (var agentUid : List.copyOf(stepsByAgent.agents())) {
            if (sessions.silence(agentUid, now) >= config.lease().lostMillis()
                    && !sessions.mayStillReconnect(agentUid, now)) {
                var agent = view.agent(agentUid);
                LOG.atWarn()
                        .addKeyValue("agent", agent == null ? agentUid : agent.name())
                        .addKeyValue("steps", stepsByAgent.load(agentUid))
                        .log("agent is lost; its work is given away");
                lose(agentUid, now);
            }
        }
        for (var agent : view.agents()) {
            long silence = sessions.silence(agent.uid(), now);
            if (AwaitedVoters.podless(agent)) {
                voters.release(agent, silence);
            } else if (!agent.lost() && agent.declaration().job() == null && silence >= config.lease().lostMillis()
                    && !voters.awaits(agent, silence) && !sessions.mayStillReconnect(agent.uid(), now)) {
                LOG.atInfo().addKeyValue("agent", agent.name()).log("agent is not there; others stand in its place");
                lose(agent.uid(), now);
            }
        }
        voters.extendVotes();
    }

    private void lose(String agentUid, long now) {
        // Resets the silence, so that the loss is reported once per period until it is in the ledger.
        sessions.heard(agentUid, now);
        log.note(new LedgerCommand.LoseAgent(agentUid,
                "no sign of life for " + Durations.format(Duration.ofMillis(config.lease().lostMillis()))));
    }

    private boolean refuse(AgentSession session, String code, String message) {
        LOG.atInfo()
                .addKeyValue("session", session.id)
                .addKeyValue("code", code)
                .addKeyValue("reason", message)
                .log("agent refused");
        transport.send(session.id, AgentFrames.refused(code, message));
        return end(session);
    }

    /** Ends a session; always returns false, so that callers can return it as "not registered". */
    private boolean end(AgentSession session) {
        var who = session.registered;
        if (sessions.close(session) && who != null) {
            dispatch.leave(who.agentUid());
        }
        session.registered = null;
        transport.close(session.id);
        return false;
    }
}
