package io.claudeflow.swarm.mesh.hivemind;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that the hive-mind's leader publishes, after each change and every second.
 *
 * @param leader          its ordinal
 * @param queen           name of the agent that is queen; null: there is none
 * @param presence        increases when an agent connects or disconnects; resets with the term
 * @param connectedByType the number of agents with an open stream
 * @param queued          the number of tasks that wait for an agent
 * @param running         the number of running steps
 * @param decisions       the last events of decisions, the latest at the end
 * @param avoided         some of the agents that are avoided now
 * @param credentials     increases with every change of the credentials; resets with the term
 * @param seq             the ledger's last sequence number; a tail that has read less has something to read
 * @param capacity        the limits at which the leader refuses new work
 * @param unreachable     the ordinals of the voters that have not answered the leader for ten seconds
 */
public record SwarmState(String clusterUid, long epoch, long term, int leader, List<Integer> voters,
        @Nullable String queen, long presence,
        Map<String, Integer> connectedByType, int queued, int running, Drain drain, List<DecisionNews> decisions,
        long credentials, long seq, List<AvoidedAgent> avoided, List<Capacity> capacity, List<Integer> unreachable) {
    public SwarmState {
        voters = List.copyOf(voters);
        connectedByType = Map.copyOf(connectedByType);
        decisions = List.copyOf(decisions);
        avoided = List.copyOf(avoided);
        capacity = List.copyOf(capacity);
        unreachable = List.copyOf(unreachable);
    }

    /** The progress of a drain. */
    public enum Drain {
        NONE,
        DRAINING,
        DRAINED
    }
}
