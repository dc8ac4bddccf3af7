package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.voting.Decision.Outcome;
import io.claudeflow.swarm.voting.Decision.Round;
import io.claudeflow.swarm.voting.Decision.State;
import io.claudeflow.swarm.voting.Question.Kind;
import io.claudeflow.swarm.voting.Tally.Result;
import io.claudeflow.swarm.voting.VotingRules.Mode;
import io.claudeflow.swarm.voting.VotingRules.TieBreak;
import io.claudeflow.swarm.voting.VotingRules.VetoBy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State transitions of a decision: on a ballot, on the loss of a voter, at a deadline. Each method returns the next state; a decision
 * closes in the same transition that decides it.
 *
 * @param time  logged milliseconds
 * @param wall  the same moment as people see it
 * @param queen the present queen; null: none
 */
public record DecisionTransitions(long time, Instant wall, @Nullable Voter queen) {
    /** The reason of an outcome that needed no vote, because all answers were the same. */
    public static final String ONLY_ANSWER = "OnlyAnswer";
    private static final int MAX_ROUNDS = 3;

    /** Opens a new decision. */
    public Decision open(Decision.About about, VotingRules rules, List<Voter> electorate, boolean scheduled) {
        var round = new Round(1, Decision.all(about.question()), scheduled ? Long.MAX_VALUE : deadline(rules), false);
        return new Decision(about, rules, scheduled ? State.SCHEDULED : State.OPEN, round, electorate, List.of(),
                List.of(), null, 0);
    }

    private long deadline(VotingRules rules) {
        return time + rules.deadline().toMillis();
    }

    /** Starts the time of a decision whose first ballot is about to be cast. */
    public Decision opened(Decision decision) {
        return decision.state() == State.SCHEDULED
                ? decision.with(State.OPEN, new Round(1, Decision.all(decision.question()), deadline(decision.rules()),
                        false), null)
                : decision;
    }

    /**
     * All answers that others will judge are there: opens the vote on them, unless there is only one.
     *
     * @param answered how many voters have given an answer; the rules for the quorum of ballots apply to the answers too
     */
    public Decision judge(Decision decision, int answered) {
        var answers = decision.question();
        if (!Tally.reachesQuorum(decision.rules(), answered, answered, decision.electorate().size())) {
            return end(decision, Outcome.Kind.NO_QUORUM, "TooFewAnswers");
        }
        return answers.options().size() == 1
                ? decided(decision.with(decision.count().tally()), Outcome.Kind.SELECTED, 0, ONLY_ANSWER)
                : look(opened(decision.with(new Question(answers.text(), Kind.OPTIONS, answers.options()))));
    }

    /** Closes the round if no further ballot is expected. */
    public Decision look(Decision decision) {
        return proceed(decision, false);
    }

    /** Adds a ballot; the caller has checked that the voter may cast it in this round. */
    public Decision cast(Decision decision, String agentUid, List<Integer> ranking, String id, String reason) {
        var ballot = Ballot.after(decision.hash(), decision.round().number(), agentUid, ranking, id, reason,
                decision.ballots().size() + 1);
        return proceed(decision.with(ballot), false);
    }

    /** The deadline of the round or of the veto period has passed. */
    public Decision due(Decision decision) {
        var outcome = decision.outcome();
        return outcome != null && decision.state() == State.PROVISIONAL
                ? closed(decision, outcome)
                : proceed(decision, true);
    }

    /** A voter was lost, or is back. */
    public Decision presence(Decision decision, String agentUid, boolean lost) {
        var voter = decision.voter(agentUid);
        if (voter == null || voter.lost() == lost) {
            return decision;
        }
        var now = decision.electorate().stream().map(one -> one == voter ? one.lost(lost) : one).toList();
        return proceed(decision.with(decision.rules(), now), false);
    }

    /** Another agent is queen: if the queen alone decides and has not yet, the new one decides. */
    public Decision succeeded(Decision decision) {
        var next = queen;
        return next == null || decision.rules().mode() != Mode.QUEEN || decision.state() != State.OPEN
                || decision.question().kind() == Kind.ANSWERS
                        ? decision
                        : decision.with(decision.rules(), List.of(next));
    }

    /** Closes the decision without a vote's result. */
    public Decision end(Decision decision, Outcome.Kind kind, String reason) {
        var over = decision.open() ? decision.with(decision.count().tally()) : decision;
        return closed(over, new Outcome(kind, null, reason, wall, time));
    }

    /** Extends the deadline of the present round, which is possible once. */
    public Decision extend(Decision decision, long millis) {
        var round = decision.round();
        return decision.with(decision.state(),
                new Round(round.number(), round.standing(), round.deadline() + millis, true), decision.outcome());
    }

    /** Stops the time of the present round, or starts it again in full. */
    public Decision suspended(Decision decision, boolean suspended) {
        return decision.state() != State.OPEN
                ? decision
                : decision.with(State.OPEN,
                        decision.round().until(suspended ? Long.MAX_VALUE : deadline(decision.rules())),
                        decision.outcome());
    }

    private static Decision closed(Decision decision, Outcome outcome) {
        return decision.with(State.CLOSED, decision.round().until(Long.MAX_VALUE), outcome);
    }

    /** Ends the round when its deadline has passed or nothing can change the result any more. */
    private Decision proceed(Decision decision, boolean late) {
        // With revote only the deadline ends a round, so there is nothing to count before. Answers are given once, so revote does not
        // apply.
        boolean open = decision.rules().revote() && decision.question().kind() != Kind.ANSWERS;
        if (decision.state() != State.OPEN || !late && open) {
            return decision;
        }
        var count = decision.count();
        boolean over = count.complete() || decision.rules().early() && count.settled();
        if (!late && (!over || count.awaitsLost())) {
            return decision;
        }
        var tally = count.tally();
        var counted = decision.with(tally);
        return tally.result().decided() && !runoff(decision, tally)
                ? decided(counted, Outcome.Kind.of(tally.result()), tally.winner(), tally.reason())
                : undecided(counted, count, tally);
    }

    /** Whether a tie of yes and no leads to another round. */
    private static boolean runoff(Decision decision, Tally tally) {
        return decision.rules().tieBreak() == TieBreak.RUNOFF && tally.reason().equals(RoundCount.TIE)
                && decision.round().number() < decision.rules().rounds();
    }

    /** Gives the decision its outcome, which is provisional while it can be vetoed. */
    public Decision decided(Decision decision, Outcome.Kind kind, @Nullable Integer option, String reason) {
        var outcome = new Outcome(kind, option, reason, wall, time);
        var rules = decision.rules();
        if (option == null || rules.vetoBy() == VetoBy.NONE || rules.vetoWindow().isZero()) {
            return closed(decision, outcome);
        }
        return decision.with(State.PROVISIONAL, decision.round().until(time + rules.vetoWindow().toMillis()), outcome);
    }

    private Decision undecided(Decision decision, RoundCount count, Tally tally) {
        var rules = decision.rules();
        int number = decision.round().number();
        boolean split = tally.result() != Result.NO_QUORUM;
        if (split && number < rules.rounds()) {
            return next(decision, rules, decision.electorate(), count.finalists());
        }
        var then = rules.onNoDecision();
        var option = then.startsWith(VotingRules.OPTION)
                ? decision.question().indexOf(then.substring(VotingRules.OPTION.length()))
                : -1;
        if (then.equals(VotingRules.QUEEN) && queen != null && mayDecide(decision, queen)) {
            return next(decision, rules.byQueen(), List.of(queen), decision.round().standing());
        }
        if (then.equals(VotingRules.RETRY) && number < MAX_ROUNDS) {
            return next(decision, rules, decision.electorate(), decision.round().standing());
        }
        if (option >= 0) {
            boolean yesOrNo = decision.question().kind() == Kind.YES_NO;
            return yesOrNo && option > 0
                    ? decided(decision, Outcome.Kind.REJECTED, null, "ByRule")
                    : decided(decision, yesOrNo ? Outcome.Kind.APPROVED : Outcome.Kind.SELECTED, option, "ByRule");
        }
        return closed(decision, new Outcome(Outcome.Kind.of(tally.result()), null, tally.reason(), wall, time));
    }

    /** If the options are answers to a task, the queen may decide only if it has given one itself. */
    private static boolean mayDecide(Decision decision, Voter queen) {
        return decision.question().kind() != Kind.ANSWERS
                || decision.ballots().stream().anyMatch(ballot -> ballot.agentUid().equals(queen.agentUid()));
    }

    /**
     * Starts another round, in which all vote again. Answers to a task are carried over as ballots, as abstentions if they may no longer
     * win.
     */
    private Decision next(Decision decision, VotingRules rules, List<Voter> electorate, List<Integer> standing) {
        var round = new Round(decision.round().number() + 1, standing, deadline(rules), false);
        var next = decision.with(rules, electorate).with(State.OPEN, round, null);
        if (decision.question().kind() != Kind.ANSWERS) {
            return next;
        }
        for (var ballot : decision.ballots()) {
            if (ballot.round() == decision.round().number() && next.voter(ballot.agentUid()) != null) {
                boolean stands = !ballot.ranking().isEmpty() && standing.contains(ballot.ranking().getFirst());
                next = next.with(Ballot.after(next.hash(), round.number(), ballot.agentUid(),
                        stands ? ballot.ranking() : List.of(), ballot.id() + "/" + round.number(), ballot.reason(),
                        next.ballots().size() + 1));
            }
        }
        return proceed(next, false);
    }
}
