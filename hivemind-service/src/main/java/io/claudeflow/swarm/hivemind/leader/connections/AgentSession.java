package io.claudeflow.swarm.hivemind.leader.connections;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The leader's record of one agent's stream. */
public final class AgentSession {
    public final SessionId id;
    /** Set once its token is verified. */
    @Nullable
    public Registered registered;
    /** Whether the agent has said that it takes no more steps. */
    public boolean draining;
    /** Whether the agent is of another release. It would ignore new safeguards, so it finishes its steps and gets no new one. */
    public boolean otherRelease;

    public AgentSession(SessionId id) {
        this.id = id;
    }

    /**
     * The agent behind the stream.
     *
     * @param process id of its process, chosen by the agent
     * @param stream  number of the stream within that process, from 1; 0: not counted
     * @param expires when its token does
     */
    public record Registered(String agentUid, String podUid, String process, long stream, Instant expires) {
        public Assignment assignment(Agent agent) {
            return new Assignment(agentUid, agent.name(), podUid, process);
        }

        /** Whether the other registration comes from an earlier stream of the same process, and was only delayed. */
        public boolean newerThan(Register other) {
            return process.equals(other.getSession()) && stream > other.getStream();
        }

        public Registered renewed(Instant until) {
            return new Registered(agentUid, podUid, process, stream, until);
        }
    }
}
