package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.kit.text.Sha256;
import java.util.List;

/**
 * A counted ballot.
 *
 * @param round    of the decision, from 1
 * @param agentUid the voter
 * @param ranking  indexes of options, the preferred one first; empty: abstains
 * @param id       chosen by the voter: the same id again is the same ballot
 * @param reason   may be empty
 * @param index    its place among all ballots of the decision, from 1
 * @param hash     SHA-256 over this ballot and the hash of the one before it, in hex, so that a changed or missing ballot is noticed
 */
public record Ballot(int round, String agentUid, List<Integer> ranking, String id, String reason, int index,
        String hash) {
    public Ballot {
        ranking = List.copyOf(ranking);
    }

    /** The ballot that follows one with that hash. */
    static Ballot after(String hash, int round, String agentUid, List<Integer> ranking, String id, String reason,
            int index) {
        var said = String.join("\0", hash, String.valueOf(round), agentUid, ranking.toString(), id, reason,
                String.valueOf(index));
        return new Ballot(round, agentUid, ranking, id, reason, index, Sha256.hex(said));
    }

    /** Number of characters in all its texts. */
    long size() {
        return agentUid.length() + id.length() + reason.length() + hash.length();
    }

    /** Whether these are all ballots of a decision, unchanged and in order. */
    public static boolean chained(String decisionId, List<Ballot> ballots) {
        var hash = Sha256.hex(decisionId);
        for (int i = 0; i < ballots.size(); i++) {
            var ballot = ballots.get(i);
            if (!ballot.equals(
                    after(hash, ballot.round, ballot.agentUid, ballot.ranking, ballot.id, ballot.reason, i + 1))) {
                return false;
            }
            hash = ballot.hash;
        }
        return true;
    }
}
