package io.claudeflow.swarm.voting;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The ballots of a decision: an immutable list to which a ballot is added, and counted, at a cost that does not depend on its length. A list
 * and the longer ones that were made from it are beginnings of one shared log. Any thread.
 */
final class Ballots extends AbstractList<Ballot> {
    private final Log log;
    private final int size;
    /** The last count of these ballots. Threads that race compute equal immutable records. */
    private @Nullable Turnout turnout;

    private Ballots(Log log, int size, @Nullable Turnout turnout) {
        this.log = log;
        this.size = size;
        this.turnout = turnout;
    }

    static Ballots of(List<Ballot> ballots) {
        return ballots instanceof Ballots same ? same : new Ballots(new Log(ballots), ballots.size(), null);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Ballot get(int index) {
        return log.get(Objects.checkIndex(index, size));
    }

    /** An agent's ballots of all rounds, in order. */
    List<Ballot> by(String agentUid) {
        return log.by(agentUid, size);
    }

    /** An agent's last ballot of that round, which replaces its earlier ones; null: it has cast none. */
    @Nullable
    Ballot last(String agentUid, int round) {
        for (var ballot : by(agentUid).reversed()) {
            if (ballot.round() == round) {
                return ballot;
            }
        }
        return null;
    }

    /** A copy with one more ballot. */
    Ballots and(Ballot ballot) {
        var known = turnout;
        var counted = known == null ? null : known.with(ballot, last(ballot.agentUid(), ballot.round()));
        return log.append(size, ballot) ? new Ballots(log, size + 1, counted) : branch(ballot, counted);
    }

    /** Another list has added to the log already. */
    private Ballots branch(Ballot ballot, @Nullable Turnout counted) {
        var all = new ArrayList<>(this);
        all.add(ballot);
        return new Ballots(new Log(all), size + 1, counted);
    }

    /** The sums of a round; all ballots are counted again only if it is another one than the last time. */
    Turnout turnout(Turnout.Basis basis) {
        var known = turnout;
        if (known == null || !known.basis().same(basis)) {
            known = Turnout.of(basis, this);
            turnout = known;
        }
        return known;
    }

    private static final class Log {
        private final List<Ballot> all = new ArrayList<>();
        /** The positions of each agent's ballots; null while there are few. */
        private @Nullable Map<String, List<Integer>> positions;

        Log(List<Ballot> ballots) {
            ballots.forEach(ballot -> append(all.size(), ballot));
        }

        synchronized Ballot get(int index) {
            return all.get(index);
        }

        /** Adds a ballot if the log has exactly that length. */
        synchronized boolean append(int length, Ballot ballot) {
            if (all.size() != length) {
                return false;
            }
            all.add(ballot);
            if (length >= Voters.FEW) {
                int from = positions == null ? 0 : length;
                positions = positions == null ? new HashMap<>() : positions;
                for (int at = from; at <= length; at++) {
                    positions.computeIfAbsent(all.get(at).agentUid(), _ -> new ArrayList<>(1)).add(at);
                }
            }
            return true;
        }

        synchronized List<Ballot> by(String agentUid, int length) {
            var found = new ArrayList<Ballot>();
            if (positions == null) {
                for (int at = 0; at < length; at++) {
                    if (all.get(at).agentUid().equals(agentUid)) {
                        found.add(all.get(at));
                    }
                }
            } else {
                for (int at : positions.getOrDefault(agentUid, List.of())) {
                    if (at < length) {
                        found.add(all.get(at));
                    }
                }
            }
            return found;
        }
    }
}
