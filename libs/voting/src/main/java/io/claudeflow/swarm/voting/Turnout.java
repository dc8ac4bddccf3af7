package io.claudeflow.swarm.voting;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sums of one round's ballots, in which each voter is in one of four groups.
 *
 * @param open      voters that have not voted and are present
 * @param lost      voters that have not voted and are lost
 * @param abstained voters whose ballot names no option that may win
 * @param decisive  all other voters
 * @param votes     by option: the weight of the ballots that rank it first
 */
record Turnout(Basis basis, Group open, Group lost, Group abstained, Group decisive, List<Long> votes) {
    Turnout {
        votes = List.copyOf(votes);
    }

    /**
     * What the ballots are counted for.
     *
     * @param standing indexes of the options that may win in this round
     */
    record Basis(int round, int options, List<Integer> standing, Voters electorate) {
        /** Compares electorates by identity, because they may be long. */
        @SuppressWarnings("ReferenceEquality")
        boolean same(Basis other) {
            return round == other.round && options == other.options && electorate == other.electorate
                    && standing.equals(other.standing);
        }

        /** A ballot's ranking without the options that may no longer win. */
        List<Integer> ranking(Ballot ballot) {
            return standing.containsAll(ballot.ranking())
                    ? ballot.ranking()
                    : ballot.ranking().stream().filter(standing::contains).toList();
        }
    }

    /** So many voters, with their weight in millionths. */
    record Group(int voters, long weight) {
        static final Group EMPTY = new Group(0, 0);

        Group plus(Voter voter, int times) {
            return new Group(voters + times, weight + times * voter.weight());
        }
    }

    /** Counts all ballots. */
    static Turnout of(Basis basis, Ballots ballots) {
        var sum = new Sum(new Turnout(basis, Group.EMPTY, Group.EMPTY, Group.EMPTY, Group.EMPTY,
                Collections.nCopies(basis.options(), 0L)));
        basis.electorate().forEach(voter -> sum.add(voter, ballots.last(voter.agentUid(), basis.round()), 1));
        return sum.turnout();
    }

    /**
     * With one more ballot.
     *
     * @param replaced the same voter's last ballot of that round; null: this is its first
     */
    Turnout with(Ballot ballot, @Nullable Ballot replaced) {
        var voter = basis.electorate().find(ballot.agentUid());
        if (voter == null || ballot.round() != basis.round()) {
            return this;
        }
        var sum = new Sum(this);
        sum.add(voter, replaced, -1);
        sum.add(voter, ballot, 1);
        return sum.turnout();
    }

    private static final class Sum {
        private final Basis basis;
        private final List<Long> votes;
        private Group open;
        private Group lost;
        private Group abstained;
        private Group decisive;

        Sum(Turnout from) {
            basis = from.basis;
            votes = new ArrayList<>(from.votes);
            open = from.open;
            lost = from.lost;
            abstained = from.abstained;
            decisive = from.decisive;
        }

        /** Adds a voter to the group that its ballot puts it in, or with -1 takes it out. */
        void add(Voter voter, @Nullable Ballot ballot, int times) {
            var ranking = ballot == null ? null : basis.ranking(ballot);
            if (ranking == null && voter.lost()) {
                lost = lost.plus(voter, times);
            } else if (ranking == null) {
                open = open.plus(voter, times);
            } else if (ranking.isEmpty()) {
                abstained = abstained.plus(voter, times);
            } else {
                decisive = decisive.plus(voter, times);
                votes.set(ranking.getFirst(), votes.get(ranking.getFirst()) + times * voter.weight());
            }
        }

        Turnout turnout() {
            return new Turnout(basis, open, lost, abstained, decisive, votes);
        }
    }
}
