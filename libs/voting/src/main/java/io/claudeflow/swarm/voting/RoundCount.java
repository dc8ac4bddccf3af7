package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.voting.Question.Kind;
import io.claudeflow.swarm.voting.Tally.Result;
import io.claudeflow.swarm.voting.VotingRules.Mode;
import io.claudeflow.swarm.voting.VotingRules.TieBreak;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts one round. The result depends only on the rules, the question, the electorate and the ballots. Quorum and threshold are shares of
 * weights, compared exactly, and both mean "at least".
 */
public final class RoundCount {
    static final String TIE = "Tie";
    static final String BELOW_THRESHOLD = "BelowThreshold";
    static final String BY_QUEEN = "TieBrokenByQueen";
    static final String BY_ORDER = "TieBrokenByOrder";

    private final VotingRules rules;
    private final boolean yesOrNo;
    private final boolean answers;
    private final List<Integer> standing;
    private final int round;
    private final Voters electorate;
    private final Ballots ballots;
    private final Turnout.Basis basis;
    private final long[] votes;
    private final long weight;
    private final long castWeight;
    private final long decisive;
    private final int cast;
    private final int abstained;
    private final int lost;
    private final long lostWeight;
    private final int open;
    private final long openWeight;

    /** @param standing indexes of the options that may win in this round */
    public RoundCount(VotingRules rules, Question question, List<Integer> standing, int round, List<Voter> electorate,
            List<Ballot> ballots) {
        this.rules = rules;
        this.yesOrNo = question.kind() == Kind.YES_NO;
        this.answers = question.kind() == Kind.ANSWERS;
        this.standing = List.copyOf(standing);
        this.round = round;
        this.electorate = Voters.of(electorate);
        this.ballots = Ballots.of(ballots);
        basis = new Turnout.Basis(round, question.options().size(), this.standing, this.electorate);
        var turnout = this.ballots.turnout(basis);
        votes = new long[basis.options()];
        Arrays.setAll(votes, turnout.votes()::get);
        open = turnout.open().voters();
        openWeight = turnout.open().weight();
        lost = turnout.lost().voters();
        lostWeight = turnout.lost().weight();
        abstained = turnout.abstained().voters();
        decisive = turnout.decisive().weight();
        cast = abstained + turnout.decisive().voters();
        castWeight = turnout.abstained().weight() + decisive;
        weight = castWeight + openWeight + lostWeight;
    }

    /** What a voter has voted for in this round; empty: it has abstained, or not voted. */
    private List<Integer> ranking(Voter voter) {
        var ballot = ballots.last(voter.agentUid(), round);
        return ballot == null ? List.of() : basis.ranking(ballot);
    }

    private int decisiveBallots() {
        return cast - abstained;
    }

    private boolean quorate(long base) {
        return Tally.quorate(rules, decisiveBallots(), castWeight, base, weight);
    }

    // Result.

    /** The result of the round if nobody else votes. */
    public Tally tally() {
        var ranked = ranked();
        var outcome = quorate(rules.reachable() ? weight - lostWeight : weight)
                ? outcome(ranked)
                : new Outcome(Result.NO_QUORUM, null, "");
        return new Tally(round, electorate.size(), cast, abstained, lost, weight, castWeight, decisive,
                ranked == null ? Arrays.stream(votes).boxed().toList() : ranked.votes(),
                ranked == null ? null : ranked.condorcet(), outcome.result(), outcome.winner(), outcome.reason());
    }

    private @Nullable Ranking ranked() {
        if (rules.mode() != Mode.RANKED || yesOrNo || decisive == 0) {
            return null;
        }
        var profile = new ArrayList<Ranking.Weighted>();
        for (var voter : electorate) {
            var ranking = ranking(voter);
            if (!ranking.isEmpty()) {
                profile.add(new Ranking.Weighted(ranking, voter.weight()));
            }
        }
        return new Ranking(rules.ranked(), votes.length, standing, profile);
    }

    private record Outcome(Result result, @Nullable Integer winner, String reason) {}

    private Outcome outcome(@Nullable Ranking ranked) {
        if (ranked != null) {
            return ranked.winners().size() > 1 && rules.secondEdition()
                    ? tie(ranked.winners())
                    : chosen(ranked.winner(), ranked.eliminatedByOrder() ? BY_ORDER : "");
        }
        var leaders = leaders();
        int first = leaders.getFirst();
        return switch (rules.mode()) {
            case QUEEN -> chosen(first, "");
            case UNANIMOUS -> votes[first] == decisive ? chosen(first, "") : undecided();
            case MAJORITY, WEIGHTED, RANKED -> {
                if (leaders.size() > 1) {
                    yield tie(leaders);
                }
                boolean enough = 2 * votes[first] > decisive
                        && Tally.reaches(votes[first], decisive, rules.threshold());
                yield enough ? chosen(first, "") : undecided();
            }
        };
    }

    /** The options with the most votes, in their order. */
    private List<Integer> leaders() {
        long most = most();
        return standing.stream().filter(option -> votes[option] == most).sorted().toList();
    }

    private long most() {
        return standing.stream().mapToLong(option -> votes[option]).max().orElse(0);
    }

    private Outcome chosen(int option, String reason) {
        if (!yesOrNo) {
            return new Outcome(Result.SELECTED, option, reason);
        }
        return option == 0
                ? new Outcome(Result.APPROVED, option, reason)
                : new Outcome(Result.REJECTED, null, reason.isEmpty() ? BELOW_THRESHOLD : reason);
    }

    private Outcome undecided() {
        return yesOrNo
                ? new Outcome(Result.REJECTED, null, BELOW_THRESHOLD)
                : new Outcome(Result.NO_MAJORITY, null, "");
    }

    private Outcome tie(List<Integer> leaders) {
        if (rules.tieBreak() == TieBreak.ORDER
                || rules.tieBreak() == TieBreak.STATUS_QUO && rules.mode() == Mode.RANKED && !yesOrNo) {
            return chosen(leaders.getFirst(), BY_ORDER);
        }
        if (rules.tieBreak() == TieBreak.QUEEN) {
            for (var voter : electorate) {
                var ranking = voter.queen() ? ranking(voter) : List.<Integer>of();
                var hers = ranking.stream().filter(leaders::contains).findFirst();
                if (hers.isPresent()) {
                    return chosen(hers.get(), BY_QUEEN);
                }
            }
        }
        return yesOrNo ? new Outcome(Result.REJECTED, null, TIE) : new Outcome(Result.TIED, null, "");
    }

    /**
     * The two options of a run-off: those with the most votes, the earlier one first if they are equal; in a ranked vote, the first two
     * that its method leaves.
     */
    public List<Integer> finalists() {
        var ranked = rules.secondEdition() ? ranked() : null;
        if (ranked != null && ranked.winners().size() > 1) {
            return ranked.winners().subList(0, 2);
        }
        return standing.stream()
                .sorted((a, b) -> votes[a] == votes[b] ? Integer.compare(a, b) : Long.compare(votes[b], votes[a]))
                .limit(2)
                .sorted()
                .toList();
    }

    // Whether further ballots can change the result.

    /**
     * Whether all ballots are in. In mode queen, a lost queen has a successor that votes, unless the question is about answers to a task:
     * the successor has given none.
     */
    public boolean complete() {
        return rules.mode() == Mode.QUEEN && !answers ? cast > 0 : open == 0;
    }

    /**
     * Whether lost voters that come back could still decide what the present ones did not. Not for answers to a task: an answer is lost
     * with its agent.
     */
    boolean awaitsLost() {
        return rules.secondEdition() && !answers && lost > 0 && !tally().result().decided()
                && Tally.enoughBallots(rules, decisiveBallots() + open + lost);
    }

    /**
     * Whether no ballot that may still come can change what is decided. May say so late, but never too early; for ranked votes only when
     * all ballots are in.
     */
    public boolean settled() {
        if (complete()) {
            return true;
        }
        if (rules.mode() == Mode.QUEEN) {
            return false;
        }
        if (!Tally.quorumPossible(rules, decisiveBallots() + open, castWeight + openWeight, weight)) {
            return true;
        }
        // Lost voters may come back, and then the quorum is a share of a larger weight.
        if (!quorate(weight)) {
            return false;
        }
        return switch (rules.mode()) {
            case UNANIMOUS -> Arrays.stream(votes).filter(one -> one > 0).count() > 1 || yesOrNo && votes[1] > 0;
            case RANKED -> yesOrNo && majoritySettled();
            case MAJORITY, WEIGHTED -> majoritySettled();
            case QUEEN -> false;
        };
    }

    private boolean majoritySettled() {
        long all = decisive + openWeight + lostWeight;
        long first = most();
        boolean won = 2 * first > all && Tally.reaches(first, all, rules.threshold());
        return yesOrNo ? won && votes[0] == first || cannotBeApproved() : won;
    }

    private boolean cannotBeApproved() {
        long most = votes[0] + openWeight + lostWeight;
        boolean tie = rules.tieBreak() != TieBreak.STATUS_QUO && most >= votes[1];
        return !tie && !(most > votes[1] && Tally.reaches(most, most + votes[1], rules.threshold()));
    }
}
