package io.claudeflow.swarm.memory.failover;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The current primary, and the votes for the next one. A copy that has voted accepts no more writes from the current primary until a new
 * one is chosen or the vote is withdrawn, so the position in its vote is final.
 *
 * @param epoch   increases with every new primary; 0: there has never been one
 * @param primary null: there has never been one
 * @param votes   for the next primary, at most one per pod
 */
public record Leadership(long epoch, @Nullable Vote primary, List<Vote> votes) {
    /** The initial state of a new memory. */
    public static final Leadership NONE = new Leadership(0, null, List.of());

    /**
     * A copy's vote, with its position while it receives no writes.
     *
     * @param run the server's process; after a restart it has to vote again
     */
    public record Vote(String pod, String address, String run, Position position) {}

    public Leadership {
        votes = List.copyOf(votes);
    }

    Optional<Vote> vote(String pod) {
        return votes.stream().filter(vote -> vote.pod().equals(pod)).findFirst();
    }

    Leadership without(String pod) {
        return new Leadership(epoch, primary, votes.stream().filter(vote -> !vote.pod().equals(pod)).toList());
    }
}
