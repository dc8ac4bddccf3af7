package io.claudeflow.swarm.hivemind.sim;

import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.voting.Ballot;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Invariants of decisions and queens: ballots are kept, each voter has one per round, a closed decision does not change, and a term has one
 * queen.
 */
final class DecisionChecker {
    private final Map<String, Decision> decisions = new HashMap<>();
    private final Tally tally;
    private Queen queen = new Queen("", 0);

    DecisionChecker(Tally tally) {
        this.tally = tally;
    }

    /** @param time logged time of the entry */
    void changed(Decision after, long time) {
        var before = decisions.put(after.id(), after);
        if (before != null) {
            Violation.unless(before.state() != Decision.State.CLOSED, "a closed decision has changed", after);
            int known = before.ballots().size();
            Violation.unless(
                    after.ballots().size() >= known && after.ballots().subList(0, known).equals(before.ballots()),
                    "a ballot has left the count", after);
            // Answers count when their steps end, which may be at a deadline before this entry's time.
            Violation.unless(
                    after.question().kind() == Question.Kind.ANSWERS || after.ballots().size() == known
                            || time < before.round().deadline(),
                    "a ballot counted after the deadline", after);
        }
        var seen = new HashSet<String>();
        for (var ballot : after.ballots()) {
            Violation.unless(seen.add(ballot.round() + "/" + ballot.agentUid()), "two ballots of one voter", after);
        }
        Violation.unless(Ballot.chained(after.id(), after.ballots()), "the ballots are no chain", after);
        for (var round : after.tallies()) {
            long cast = after.ballots().stream().filter(ballot -> ballot.round() == round.round()).count();
            Violation.unless(round.cast() == cast, "counted " + round.cast() + " of " + cast + " ballots", after);
        }
        for (var voter : after.electorate()) {
            if (voter.lost() && seen.contains(after.round().number() + "/" + voter.agentUid())) {
                tally.count(Fault.VOTER_LOST_AFTER_HER_BALLOT);
            }
        }
    }

    void crowned(Queen next) {
        Violation.unless(next.agentUid().isEmpty() ? next.term() == queen.term() : next.term() == queen.term() + 1,
                "the term of " + queen + " is another queen's", next);
        if (!queen.agentUid().isEmpty() && !next.agentUid().isEmpty()) {
            tally.count(Fault.QUEEN_SUCCEEDED);
        }
        queen = next;
    }

    Decision now(String id) {
        return Objects.requireNonNull(decisions.get(id), id);
    }

    /** The decision about a task; null: there is none. */
    @Nullable
    Decision about(String taskUid) {
        return decisions.get(taskUid);
    }

    /** Decisions that have not ended. */
    List<String> open() {
        return decisions.values()
                .stream()
                .filter(one -> one.state() != Decision.State.CLOSED)
                .map(Decision::id)
                .sorted()
                .toList();
    }
}
