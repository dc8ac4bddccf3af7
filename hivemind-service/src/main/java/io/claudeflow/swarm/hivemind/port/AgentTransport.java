package io.claudeflow.swarm.hivemind.port;

import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.vertx.core.Future;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The agents' streams: accepts them on every replica and relays them to the leader. Call on the hive-mind's context. */
public interface AgentTransport {
    /** Opens the ports for agents and for peers; completes when both listen. */
    Future<Void> start();

    /** Closes all streams; the agents connect to another replica. */
    Future<Void> stop(Duration deadline);

    /**
     * Sets the present leader. On the leader, {@code sessions} is called for every stream of the group from now on. On a follower, streams
     * are relayed to {@code leader}. While the leader is unknown (-1), frames wait, up to a limit, and agents are not told.
     *
     * @param sessions null: this replica does not lead
     */
    void leader(int leader, long term, @Nullable AgentSessions sessions);

    /** Sends a frame; frames of one tick leave in one flush. Silently dropped when the session is gone. */
    void send(SessionId session, GatewayFrame frame);

    /** Ends a session after everything sent so far has left. */
    void close(SessionId session);
}
