package io.claudeflow.swarm.hivemind.ledger.swarm;

import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.hivemind.DecisionState;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Decision.State;
import io.claudeflow.swarm.voting.DecisionTransitions;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All decisions in the ledger, and how many have closed. Closed decisions are removed when they are too old or too many. */
public final class Decisions {
    static final int MAX_CLOSED = 10_000;
    /** Limit on the text of all closed decisions together: questions, options, ballots. */
    static final long MAX_CHARS = 16L << 20;
    static final long MAX_AGE_MILLIS = 24L * 3_600_000;
    /** Most voters that a message names. */
    private static final int NAMED = 32;

    private final Map<String, Decision> byId = new HashMap<>();
    private final TreeMap<Long, String> closed = new TreeMap<>();
    private final TreeMap<String, Long> totals = new TreeMap<>();
    private long chars;

    public Decisions(DecisionsImage decisions) {
        decisions.decisions().forEach(this::add);
        totals.putAll(decisions.totals());
    }

    private void add(Decision decision) {
        byId.put(decision.id(), decision);
        if (decision.state() == State.CLOSED) {
            closed.put(decision.seq(), decision.id());
            chars += decision.size();
        }
    }

    @Nullable
    public Decision get(String id) {
        return byId.get(id);
    }

    /** Stores a decision's new state; returns the previous one, or null. */
    @Nullable
    public Decision put(Decision decision) {
        var before = byId.get(decision.id());
        if (before != null) {
            remove(before);
        }
        add(decision);
        var outcome = decision.outcome();
        if (decision.state() == State.CLOSED && outcome != null && (before == null || before.state() != State.CLOSED)) {
            totals.merge(
                    decision.rules().mode().name().toLowerCase(Locale.ROOT) + "/" + EnumNames.pascal(outcome.kind()),
                    1L,
                    Long::sum);
        }
        return before;
    }

    /** A decision in the form that is sent over the event bus. */
    public static DecisionState state(Decision decision) {
        var outcome = decision.outcome();
        var option = outcome == null ? null : outcome.option();
        var tally = decision.tally();
        var question = decision.question();
        var voters = names(decision.electorate());
        boolean answers = question.kind() == Question.Kind.ANSWERS;
        var message = answers && decision.rules().judged() && outcome == null
                ? "Others judge the answers once these have given them: " + voters + "."
                : outcome == null
                        ? tally.cast() + " of " + tally.voters() + " have " + (answers ? "answered: " : "voted: ")
                                + voters
                                + "."
                        : outcome.reason().equals(DecisionTransitions.ONLY_ANSWER)
                                ? "Selected without ballots, because there was only one answer to choose from."
                                : EnumNames.pascal(outcome.kind()) + " by " + tally.cast() + " of " + tally.voters()
                                        + " agents ("
                                        + voters
                                        + ")"
                                        + (answers
                                                ? ", which came to " + question.options().size() + " answers."
                                                : ".");
        return new DecisionState(decision.id(), EnumNames.pascal(decision.state()),
                outcome == null ? null : EnumNames.pascal(outcome.kind()),
                option == null ? null : question.options().get(option).name(),
                outcome == null ? null : tally.margin().toPlainString(), message);
    }

    private static String names(List<Voter> voters) {
        var names = String.join(", ", voters.stream().limit(NAMED).map(Voter::name).toList());
        return voters.size() <= NAMED ? names : names + " and " + (voters.size() - NAMED) + " more";
    }

    /** The transition kind that reports an outcome. */
    public static String news(Decision.Outcome.Kind outcome) {
        return switch (outcome) {
            case APPROVED, REJECTED, SELECTED -> "Decided";
            case TIED -> "Tied";
            case VETOED -> "Vetoed";
            case NO_QUORUM -> "QuorumUnreachable";
            case NO_MAJORITY, CANCELLED -> "Undecided";
        };
    }

    public void remove(Decision decision) {
        byId.remove(decision.id());
        if (closed.remove(decision.seq()) != null) {
            chars -= decision.size();
        }
    }

    /** Number of decisions that have not closed. */
    public int open() {
        return byId.size() - closed.size();
    }

    /** Number of closed decisions, by mode and outcome. */
    public Map<String, Long> totals() {
        return Map.copyOf(totals);
    }

    /** The oldest closed decision if it is due for removal, else null. */
    @Nullable
    public Decision leaving(long time) {
        var first = closed.isEmpty() ? null : byId.get(closed.firstEntry().getValue());
        var outcome = first == null ? null : first.outcome();
        return outcome == null
                || closed.size() <= MAX_CLOSED && (chars <= MAX_CHARS || closed.size() == 1)
                        && outcome.time() >= time - MAX_AGE_MILLIS
                                ? null
                                : first;
    }

    public Collection<Decision> all() {
        return byId.values();
    }

    public DecisionsImage image(Queen queen) {
        List<Decision> sorted = byId.values().stream().sorted(Comparator.comparing(Decision::id)).toList();
        return new DecisionsImage(queen, sorted, totals);
    }
}
