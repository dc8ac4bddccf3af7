package io.claudeflow.swarm.hivemind.leader.connections;

import io.claudeflow.swarm.hivemind.port.AgentTransport;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The sessions of connected agents, and when each agent was last heard. */
public final class ConnectedAgents {
    private final Map<SessionId, AgentSession> byId = new HashMap<>();
    private final Map<String, AgentSession> byAgent = new HashMap<>();
    private final Map<String, Long> heard = new HashMap<>();
    private final Set<String> returned = new HashSet<>();
    /** Agents that were not heard yet count as heard at the start of the term, so that none is lost within one lease of an election. */
    private final long began;
    private final long reconnectDeadline;
    private final AgentTransport transport;
    private long presence;

    /** @param reconnectDeadline the time until which the leader waits for agents that it has not heard yet */
    public ConnectedAgents(long began, long reconnectDeadline, AgentTransport transport) {
        this.began = began;
        this.reconnectDeadline = reconnectDeadline;
        this.transport = transport;
    }

    /** Sends a frame to an agent over its present session; does nothing if it has none. */
    public void tell(String agentUid, GatewayFrame frame) {
        var session = byAgent.get(agentUid);
        if (session != null) {
            transport.send(session.id, frame);
        }
    }

    public AgentSession open(SessionId id) {
        var session = new AgentSession(id);
        byId.put(id, session);
        return session;
    }

    @Nullable
    public AgentSession get(SessionId id) {
        return byId.get(id);
    }

    /** Removes a session; returns whether its agent is disconnected by that. */
    public boolean close(AgentSession session) {
        byId.remove(session.id);
        var who = session.registered;
        if (who != null && byAgent.remove(who.agentUid(), session)) {
            presence++;
            return true;
        }
        return false;
    }

    /** The session through which an agent is connected, or null. */
    @Nullable
    public AgentSession of(String agentUid) {
        return byAgent.get(agentUid);
    }

    /** Connects an agent; returns the session that this one replaces, or null. */
    @Nullable
    public AgentSession connect(String agentUid, AgentSession session) {
        presence++;
        var before = byAgent.put(agentUid, session);
        return before == session ? null : before;
    }

    public void heard(String agentUid, long now) {
        heard.put(agentUid, now);
    }

    /** How long an agent has been silent, in milliseconds. */
    public long silence(String agentUid, long now) {
        return now - heard.getOrDefault(agentUid, began);
    }

    /** Notes that an agent has connected while it runs steps. */
    public void returnedWithSteps(String agentUid, long now) {
        if (now < reconnectDeadline) {
            returned.add(agentUid);
        }
    }

    /**
     * Whether the agent may still be looking for the replicas after their restart. Replicas that have just started answer slowly, so an agent that has
     * come back with its steps may have to connect several times.
     */
    public boolean mayStillReconnect(String agentUid, long now) {
        return now < reconnectDeadline && (!heard.containsKey(agentUid) || returned.contains(agentUid));
    }

    public void forget(String agentUid) {
        heard.remove(agentUid);
        returned.remove(agentUid);
    }

    public List<AgentSession> connected() {
        return List.copyOf(byAgent.values());
    }

    public Set<String> agents() {
        return Set.copyOf(byAgent.keySet());
    }

    /** Grows with every agent that connects or disconnects. */
    public long presence() {
        return presence;
    }
}
