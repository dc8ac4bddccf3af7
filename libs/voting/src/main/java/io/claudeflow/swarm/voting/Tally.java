package io.claudeflow.swarm.voting;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a round, or what it would be if nobody else voted. This record also implements the quorum rules. Weights are in millionths.
 *
 * @param voters     number of voters
 * @param cast       number of them that cast a ballot
 * @param abstained  number of those that abstained
 * @param lost       number of voters that were lost before they voted
 * @param weight     total weight of the electorate
 * @param castWeight weight of those that cast a ballot
 * @param decisive   weight of those that did not abstain
 * @param votes      by option: the weight of the ballots that rank it first; for a ranked vote by points, its points
 * @param condorcet  the option that beats every other option head to head; null: there is none, or the vote was not ranked
 * @param result     how the round ended
 * @param winner     the option that was approved or selected; null: none
 * @param reason     a stable code that explains the result, if it needs an explanation
 */
public record Tally(int round, int voters, int cast, int abstained, int lost, long weight, long castWeight,
        long decisive,
        List<Long> votes, @Nullable Integer condorcet, Result result, @Nullable Integer winner, String reason) {
    private static final MathContext SHARE_PRECISION = new MathContext(4, RoundingMode.HALF_UP);

    /** How a round ended. */
    public enum Result {
        APPROVED,
        REJECTED,
        SELECTED,
        TIED,
        NO_MAJORITY,
        NO_QUORUM;

        /** Whether something is decided. */
        public boolean decided() {
            return this == APPROVED || this == REJECTED || this == SELECTED;
        }
    }

    public Tally {
        votes = List.copyOf(votes);
    }

    /**
     * Whether the ballots of a round are a quorum. If the queen decides alone, one ballot is enough. A quorum of the reachable voters also needs
     * more than half of the whole weight.
     *
     * @param ballots number of ballots that choose an option
     * @param base    weight of which the quorum is a share
     * @param weight  total weight of the electorate
     */
    static boolean quorate(VotingRules rules, int ballots, long castWeight, long base, long weight) {
        return rules.mode() == VotingRules.Mode.QUEEN
                ? ballots > 0
                : reachesQuorum(rules, ballots, castWeight, base) && (!rules.reachable() || 2 * castWeight > weight);
    }

    /** Whether there are at least {@code minBallots} ballots or answers, and their weight is at least the share {@code quorum} of the base. */
    static boolean reachesQuorum(VotingRules rules, int ballots, long castWeight, long base) {
        return enoughBallots(rules, ballots) && reaches(castWeight, base, rules.quorum());
    }

    /**
     * Whether a round can still reach a quorum, given the most ballots and the most weight that can be cast. If the quorum counts only reachable
     * voters, its base shrinks with each lost voter, so only the number of ballots can rule it out.
     */
    static boolean quorumPossible(VotingRules rules, int ballots, long castWeight, long weight) {
        return rules.reachable() ? enoughBallots(rules, ballots) : reachesQuorum(rules, ballots, castWeight, weight);
    }

    static boolean enoughBallots(VotingRules rules, int ballots) {
        return ballots >= rules.minBallots();
    }

    /** Whether the part is at least that share of the whole, compared exactly; without a share it always is. */
    static boolean reaches(long part, long whole, @Nullable BigDecimal share) {
        return share == null || BigDecimal.valueOf(part).compareTo(share.multiply(BigDecimal.valueOf(whole))) >= 0;
    }

    /** Share of the electorate's weight that cast a ballot, to four digits. */
    public BigDecimal turnout() {
        return share(castWeight, weight);
    }

    /** Lead of the first option over the second, as a share of all votes, to four digits. */
    public BigDecimal margin() {
        var sorted = votes.stream().sorted((a, b) -> Long.compare(b, a)).toList();
        long first = sorted.isEmpty() ? 0 : sorted.getFirst();
        long second = sorted.size() < 2 ? 0 : sorted.get(1);
        return share(first - second, votes.stream().mapToLong(Long::longValue).sum());
    }

    private static BigDecimal share(long part, long whole) {
        return whole == 0
                ? BigDecimal.ZERO
                : BigDecimal.valueOf(part).divide(BigDecimal.valueOf(whole), SHARE_PRECISION);
    }
}
