package io.claudeflow.swarm.memory.failover;

import io.claudeflow.swarm.memory.failover.Copy.Role;
import io.claudeflow.swarm.memory.failover.Leadership.Vote;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides the next action of one copy of the shared memory, and which copy is promoted to primary. Only the copy's own supervisor calls this and
 * carries out the actions, one at a time.
 */
public final class Failover {
    /** The next action of a copy. */
    public sealed interface Action {
        /** Change nothing. */
        record Stay() implements Action {}

        /** Become the primary, accept writes, and store the epoch with the entries. */
        record Lead(long epoch) implements Action {}

        /** Replicate the primary. */
        record Follow(String address) implements Action {}

        /** Stop replicating and accept no writes. */
        record Detach() implements Action {}

        /** Write the new leadership to the ledger, by compare-and-set. */
        record Propose(Leadership next) implements Action {}
    }

    private static final Action STAY = new Action.Stay();

    private Failover() {}

    /**
     * Decides the next action.
     *
     * @param leadership   the current state in the ledger
     * @param primaryAlive whether another copy is the primary and has answered recently
     * @param copies       the total number of copies
     */
    public static Action next(Leadership leadership, Copy copy, boolean primaryAlive, int copies) {
        var primary = leadership.primary();
        var ownVote = leadership.vote(copy.pod());
        if (primary != null && primary.pod().equals(copy.pod()) && primary.run().equals(copy.run())) {
            return copy.role() == Role.PRIMARY && copy.position().epoch() == leadership.epoch()
                    ? STAY
                    : new Action.Lead(leadership.epoch());
        }
        if (primary == null && copy.role() == Role.PRIMARY) {
            // A release that did not use the ledger has made this copy the primary.
            return new Action.Propose(promoted(leadership, copy.vote()));
        }
        if (primary != null && primaryAlive) {
            if (ownVote.isPresent()) {
                return new Action.Propose(leadership.without(copy.pod()));
            }
            return copy.role() == Role.REPLICA && copy.follows().equals(primary.address())
                    ? STAY
                    : new Action.Follow(primary.address());
        }
        if (primary == null && copy.linked()) {
            return STAY;
        }
        if (copy.role() != Role.DETACHED) {
            return new Action.Detach();
        }
        return ownVote.isPresent() && ownVote.get().run().equals(copy.run())
                ? STAY
                : new Action.Propose(addVote(leadership, copy.vote(), copies));
    }

    /** Adds a vote. When there are enough votes, the copy with the highest position is promoted. */
    private static Leadership addVote(Leadership leadership, Vote vote, int copies) {
        var all = Stream.concat(leadership.without(vote.pod()).votes().stream(), Stream.of(vote)).toList();
        return hasEnoughVotes(leadership.epoch(), all, copies)
                ? promoted(leadership, all.stream().max(Comparator.comparing(Vote::position)).orElse(vote))
                : new Leadership(leadership.epoch(), leadership.primary(), all);
    }

    /** Makes a copy the primary of a new epoch. */
    private static Leadership promoted(Leadership leadership, Vote copy) {
        return new Leadership(Math.max(leadership.epoch(), copy.position().epoch()) + 1, copy, List.of());
    }

    /**
     * Whether there are enough votes to choose a primary. A voter is complete if it still has every write that it acknowledged. An acknowledged write
     * is on a majority of the copies. So once the complete voters overlap with every majority, at least one of them has that write, and the voter with
     * the highest position has all acknowledged writes. When all copies have voted, there is nothing left to wait for. When nothing was ever
     * acknowledged, a majority of empty copies is enough.
     */
    private static boolean hasEnoughVotes(long epoch, List<Vote> all, int copies) {
        int majority = copies / 2 + 1;
        long complete = all.stream().filter(vote -> vote.position().whole()).count();
        return complete > copies - majority || all.size() == copies
                || epoch == 0 && complete == 0 && all.size() >= majority;
    }
}
