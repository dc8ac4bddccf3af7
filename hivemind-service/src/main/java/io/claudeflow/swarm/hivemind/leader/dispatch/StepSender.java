package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.leader.connections.AgentFrames;
import io.claudeflow.swarm.hivemind.leader.connections.AgentSession;
import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.AgentTransport;
import io.claudeflow.swarm.hivemind.scheduler.Experience;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Tells the agent that holds a step to run it, to stop it, or that it has lost it. */
public final class StepSender {
    private final LedgerView view;
    private final TermProposer log;
    private final AgentTransport transport;
    private final ConnectedAgents sessions;
    private final AgentFrames frames;
    private final Experience experience;
    private final TopologyPlacement topology;
    private final DeferredStops deferred;
    /** Attempts that are being handed back because the assigned process was gone: they are not sent to its successor either. */
    private final Set<StepKey> untold = new HashSet<>();

    StepSender(LedgerView view, TermProposer log, AgentTransport transport, ConnectedAgents sessions,
            AgentFrames frames, Experience experience, TopologyPlacement topology) {
        this.view = view;
        this.log = log;
        this.transport = transport;
        this.sessions = sessions;
        this.frames = frames;
        this.experience = experience;
        this.topology = topology;
        deferred = new DeferredStops(view, this::stop);
    }

    public DeferredStops deferred() {
        return deferred;
    }

    /** Sends a step to the process that it was assigned to; if another process has replaced that one, hands the step back. */
    public void push(Task task, Step step) {
        var holder = step.holder();
        if (holder == null || untold.contains(task.key(step))) {
            return;
        }
        var session = sessions.of(holder.agentUid());
        var who = session == null ? null : session.registered;
        if (session == null || who == null) {
            return;
        }
        if (who.process().equals(holder.session())) {
            var agent = Objects.requireNonNull(view.agent(holder.agentUid()));
            var frame = frames.assign(task, step, agent.declaration(), experience.lastError(task.key(step)));
            transport.send(session.id, LlmAssignments.completed(frame, task, step, view, topology.shape()));
        } else {
            untold.add(task.key(step));
            log.insist(new LedgerCommand.RejectStep(task.key(step), holder.agentUid(),
                    "its agent was started anew before it was told"));
        }
    }

    /**
     * Assigns a step to the pod of its Job. If the step no longer waits, nothing is assigned, and the pod ends because of the task's state.
     */
    void give(StepKey step, Assignment to, AgentSession session) {
        var task = view.task(step.taskUid());
        var wanted = task == null ? null : task.step(step.path());
        if (wanted == null || wanted.phase() != StepPhase.JOB_WANTED || wanted.begun() != step.attempt()) {
            return;
        }
        if (session.otherRelease) {
            sessions.tell(to.agentUid(), AgentFrames.refused("OtherRelease", "the Job's image has the agent of another"
                    + " release; use an image with the agent of release " + Release.VERSION));
        } else {
            log.note(new LedgerCommand.Assign(step, to));
        }
    }

    /** Tells an agent to stop a step. A suspended conversation finishes its call first. */
    public void cancel(Task task, Step step) {
        deferred.request(task, step);
    }

    private void stop(Task task, Step step) {
        var holder = step.holder();
        var termination = task.termination();
        if (holder != null) {
            send(holder, frames.cancel(task.key(step), termination == null ? "suspended" : termination.reason(),
                    task.spec().timeouts().grace().toMillis(), holder.ticket()));
        }
    }

    private void send(Assignment holder, GatewayFrame frame) {
        var session = sessions.of(holder.agentUid());
        var who = session == null ? null : session.registered;
        if (session != null && who != null && who.process().equals(holder.session())) {
            transport.send(session.id, frame);
        }
    }

    void fence(Assignment holder, StepKey attempt) {
        send(holder, frames.fenced(attempt));
    }

    /** No agent holds the attempt any more. */
    void forget(StepKey attempt) {
        untold.remove(attempt);
    }
}
