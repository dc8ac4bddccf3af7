package io.claudeflow.swarm.hivemind.port;

import io.claudeflow.swarm.mesh.hivemind.Topology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The present topology with its agents.
 *
 * @param queen     null: none
 * @param queenTerm the queen's term
 * @param members   in the order of a ring, else the queen first and the others by registration
 */
public record TopologyView(Topology topology, @Nullable String queen, long queenTerm, List<Member> members) {
    public TopologyView {
        members = List.copyOf(members);
    }

    /**
     * An agent.
     *
     * @param above  in a star the hub, in a tree the coordinator above it; null: none
     * @param steps  that it holds
     * @param places how many it may hold
     */
    public record Member(String name, String type, Presence presence, @Nullable String above, int steps, int places) {}

    /** Whether an agent is connected. */
    public enum Presence {
        CONNECTED,
        DISCONNECTED,
        /** Its lease expired: the topology leaves it out. */
        LOST
    }
}
