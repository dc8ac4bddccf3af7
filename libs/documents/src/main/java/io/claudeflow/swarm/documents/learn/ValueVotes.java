package io.claudeflow.swarm.documents.learn;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Counts the votes of similar documents on one value of an answer. */
final class ValueVotes {
    /** The model's value stands if it has this share of the winner's votes. */
    private static final double SUPPORT = 0.6;
    private static final Comparator<Votes> ORDER = Comparator.<Votes>comparingDouble(votes -> votes.weight)
            .thenComparingInt(votes -> votes.spots);

    private final Votes given;
    private final List<Votes> others = new ArrayList<>();

    private static final class Votes {
        private final Lessons.Proposal proposal;
        private double weight;
        /** Breaks a tie: a total is often repeated under several labels. */
        private int spots;

        Votes(Lessons.Proposal proposal) {
            this.proposal = proposal;
        }
    }

    ValueVotes(JsonNode given) {
        this.given = new Votes(new Lessons.Proposal(given, "", ""));
    }

    /** The document gives its whole weight to each value at its place, because it cannot tell which one was meant. */
    void add(Kind kind, List<FieldPlace.Found> values, String item, double weight) {
        var counted = new HashSet<Votes>();
        for (var found : values) {
            var votes = votesFor(kind, new Lessons.Proposal(found.value(), item, found.where()));
            votes.weight += counted.add(votes) ? weight : 0;
            votes.spots++;
        }
    }

    private Votes votesFor(Kind kind, Lessons.Proposal proposal) {
        if (kind.same(given.proposal.value(), proposal.value())) {
            return given;
        }
        for (var votes : others) {
            if (kind.same(votes.proposal.value(), proposal.value())) {
                return votes;
            }
        }
        others.add(new Votes(proposal));
        return others.getLast();
    }

    /** Whether the model's value stands even if so much further weight goes to its strongest rival. */
    boolean keepsGiven(double further) {
        return given.weight >= SUPPORT * (others.stream().mapToDouble(votes -> votes.weight).max().orElse(0) + further);
    }

    /** Empty: the votes support the model's value, or do not agree on another one. */
    Optional<Lessons.Proposal> winner() {
        return others.stream()
                .max(ORDER)
                .filter(best -> !keepsGiven(0)
                        && others.stream().filter(votes -> ORDER.compare(votes, best) == 0).count() == 1)
                .map(best -> best.proposal);
    }
}
