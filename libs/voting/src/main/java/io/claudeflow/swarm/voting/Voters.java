package io.claudeflow.swarm.voting;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An electorate: an immutable list that finds a voter by its agent's UID. Any thread. */
final class Voters extends AbstractList<Voter> {
    /** Lists up to this length get no index, because the ledger keeps thousands of them. */
    static final int FEW = 32;

    private final List<Voter> all;
    private final @Nullable Map<String, Voter> byAgent;

    private Voters(List<Voter> voters) {
        all = List.copyOf(voters);
        byAgent = all.size() <= FEW ? null : index(all);
    }

    static Voters of(List<Voter> voters) {
        return voters instanceof Voters same ? same : new Voters(voters);
    }

    private static Map<String, Voter> index(List<Voter> voters) {
        var byAgent = HashMap.<String, Voter>newHashMap(voters.size());
        voters.forEach(voter -> byAgent.putIfAbsent(voter.agentUid(), voter));
        return byAgent;
    }

    @Override
    public int size() {
        return all.size();
    }

    @Override
    public Voter get(int index) {
        return all.get(index);
    }

    /** Null: the agent does not vote. */
    @Nullable
    Voter find(String agentUid) {
        if (byAgent != null) {
            return byAgent.get(agentUid);
        }
        for (var voter : all) {
            if (voter.agentUid().equals(agentUid)) {
                return voter;
            }
        }
        return null;
    }
}
