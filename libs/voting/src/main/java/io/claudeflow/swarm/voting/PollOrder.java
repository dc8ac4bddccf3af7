package io.claudeflow.swarm.voting;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Chooses which voters are asked for a ballot next: as few as could decide if they agreed, and more if they did not. */
public final class PollOrder {
    private static final String ALL = "all";

    private PollOrder() {}

    /**
     * The voters to ask now, in the order of the electorate; empty: none, or not yet.
     *
     * @param asked   whether a voter was asked in this round
     * @param working whether one that was asked may still answer
     */
    public static List<Voter> next(Decision decision, Predicate<Voter> asked, Predicate<Voter> working) {
        int round = decision.round().number();
        var missing = decision.electorate()
                .stream()
                .filter(voter -> !voter.lost() && !decision.hasVoted(voter.agentUid()))
                .toList();
        var left = missing.stream().filter(asked.negate()).toList();
        var rules = decision.rules();
        if (!rules.early() || ALL.equals(rules.settings().fields().get("poll"))) {
            return left;
        }
        if (missing.stream().anyMatch(voter -> asked.test(voter) && working.test(voter))) {
            return List.of();
        }
        var first = List.of(first(decision));
        var wave = new ArrayList<Voter>();
        var guess = decision;
        for (var voter : left) {
            if (guess.count().settled()) {
                break;
            }
            wave.add(voter);
            guess = guess.with(new Ballot(round, voter.agentUid(), first, "", "", guess.ballots().size() + 1, ""));
        }
        return wave;
    }

    /** The option with the most votes so far; of several, the first one. */
    private static int first(Decision decision) {
        var votes = decision.count().tally().votes();
        int first = decision.round().standing().getFirst();
        for (int option : decision.round().standing()) {
            first = votes.get(option) > votes.get(first) ? option : first;
        }
        return first;
    }
}
