package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Done;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Receipt;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Refused;
import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Decision.Outcome;
import io.claudeflow.swarm.voting.Decision.State;
import io.claudeflow.swarm.voting.DecisionCodes;
import io.claudeflow.swarm.voting.DecisionTransitions;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules.Mode;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies commands that open, vote in, extend, veto or cancel a decision, and updates open decisions when agents are lost or the queen
 * changes.
 */
public final class DecisionRules {
    static final int MAX_OPEN = 1_000;
    /** Most ballots of one voter in one round, with revote. */
    public static final int MAX_BALLOTS = 100;

    private final LedgerState state;
    private final AnswerRules answers;

    DecisionRules(LedgerState state, AnswerRules answers) {
        this.state = state;
        this.answers = answers;
    }

    private DecisionTransitions transitions() {
        return state.transitions();
    }

    LedgerResult open(LedgerCommand.OpenDecision command) {
        var known = state.decision(command.id());
        if (known != null) {
            return known.about().creator().equals(command.creator())
                    ? new Done(known.seq())
                    : new Refused(ErrorCode.FORBIDDEN, "decision " + command.id() + " is somebody else's");
        }
        if (state.openDecisions() >= MAX_OPEN) {
            return new Refused(DecisionCodes.TOO_MANY_OPEN,
                    MAX_OPEN + " decisions are open already: try again when one has closed");
        }
        var drain = state.drain();
        if (drain != null) {
            return new Refused(ErrorCode.UNAVAILABLE, "the swarm decides nothing more (" + drain.reason() + ")");
        }
        var about = new Decision.About(command.id(), command.creator(), "", command.question(), state.wall());
        var opened = transitions().open(about, command.rules(), answers.present(command.electorate()), false);
        state.put(transitions().succeeded(opened));
        return new Done(state.seq());
    }

    LedgerResult cast(LedgerCommand.CastBallot command) {
        var decision = state.decision(command.decision());
        if (decision == null) {
            return new Refused(ErrorCode.NOT_FOUND, "there is no decision " + command.decision());
        }
        int voted = 0;
        for (var ballot : decision.ballotsOf(command.agentUid())) {
            if (ballot.id().equals(command.ballotId())) {
                return new Receipt(ballot.index(), ballot.hash());
            }
            voted += ballot.round() == decision.round().number() ? 1 : 0;
        }
        var refused = obstacle(decision, command, voted);
        if (refused != null) {
            return refused;
        }
        var after = transitions().cast(decision, command.agentUid(), command.ranking(), command.ballotId(),
                command.reason());
        answers.store(after);
        var counted = after.ballots().get(decision.ballots().size());
        return new Receipt(counted.index(), counted.hash());
    }

    /** @param voted how many ballots the agent has in this round */
    private @Nullable Refused obstacle(Decision decision, LedgerCommand.CastBallot command, int voted) {
        var voter = decision.voter(command.agentUid());
        if (decision.state() == State.SCHEDULED) {
            return new Refused(ErrorCode.UNAVAILABLE, "the decision is not open yet: its voters are at work");
        }
        if (decision.state() != State.OPEN) {
            return new Refused(DecisionCodes.DECISION_CLOSED, "the decision is made: " + shown(decision));
        }
        if (voter == null) {
            return new Refused(DecisionCodes.NOT_IN_ELECTORATE, "this agent does not vote; those who do are "
                    + String.join(", ", decision.electorate().stream().limit(20).map(Voter::name).toList()));
        }
        if (decision.rules().mode() == Mode.QUEEN && command.queenTerm() != 0
                && command.queenTerm() != state.queen().term()) {
            return new Refused(DecisionCodes.STALE_QUEEN_TERM,
                    "term " + command.queenTerm() + " of the queen is over; it is "
                            + state.queen().term());
        }
        if (voted >= (decision.rules().revote() ? MAX_BALLOTS : 1)) {
            return new Refused(DecisionCodes.BALLOT_ALREADY_CAST, "this agent has voted already"
                    + (voted > 1 ? ", " + voted + " times" : ""));
        }
        var task = state.task(decision.about().task());
        if (task != null && command.ranking().contains(task.own(decision, voter.agentUid()))) {
            return new Refused(DecisionCodes.UNKNOWN_OPTION, "choice: an agent does not judge its own answer");
        }
        return ranking(decision, command.ranking());
    }

    private static @Nullable Refused ranking(Decision decision, List<Integer> ranking) {
        var standing = decision.round().standing();
        if (!standing.containsAll(ranking)) {
            return new Refused(DecisionCodes.UNKNOWN_OPTION,
                    "choice: in this round there are " + decision.question().shown(standing).replace(" >", ","));
        }
        boolean one = decision.rules().mode() != Mode.RANKED && ranking.size() > 1;
        return one || new HashSet<>(ranking).size() < ranking.size()
                ? new Refused(DecisionCodes.INVALID_RANKING,
                        one ? "choice: one option is chosen here, not an order" : "choice: an option is there twice")
                : null;
    }

    private static String shown(Decision decision) {
        var outcome = decision.outcome();
        var option = outcome == null ? null : outcome.option();
        return outcome == null
                ? "it is over"
                : EnumNames.pascal(outcome.kind()) + (option == null
                        ? ""
                        : " (" + decision.question().options().get(option).name() + ")");
    }

    LedgerResult act(LedgerCommand.ActOnDecision command) {
        var decision = state.decision(command.decision());
        if (decision == null) {
            return new Refused(ErrorCode.NOT_FOUND, "there is no decision " + command.decision());
        }
        if (decision.state() == State.CLOSED) {
            return new Refused(DecisionCodes.DECISION_FINAL, "the decision is final: " + shown(decision));
        }
        switch (command.act()) {
            case CANCEL -> answers.store(transitions().end(decision, Outcome.Kind.CANCELLED, command.reason()));
            case VETO -> {
                if (decision.state() != State.PROVISIONAL) {
                    return new Refused(ErrorCode.INVALID, "a decision can be vetoed once it is made");
                }
                answers.store(transitions().end(decision, Outcome.Kind.VETOED, command.reason()));
            }
            case EXTEND -> {
                if (decision.state() != State.OPEN || decision.round().extended()) {
                    return new Refused(ErrorCode.INVALID, "a round is given more time once, while it is open");
                }
                state.put(transitions().extend(decision, command.millis()));
            }
        }
        return new Done(state.seq());
    }

    /** The deadline of a decision's round or of its veto period has passed. */
    void due(String id) {
        var decision = state.decision(id);
        if (decision != null) {
            answers.store(transitions().due(decision));
        }
    }

    /** An agent is lost or removed, or is back. */
    void presence(String agentUid, boolean lost) {
        for (var decision : open()) {
            if (lost || answers.mayStillVote(decision, agentUid)) {
                change(decision, answers.settled(transitions().presence(decision, agentUid, lost)));
            }
        }
    }

    /** An agent was removed: the answers that it still owes fail. */
    void gone(String agentUid, String reason) {
        for (var decision : state.decisions()
                .filter(one -> one.open() && !one.about().task().isEmpty() && one.voter(agentUid) != null)
                .sorted(Comparator.comparing(Decision::id))
                .toList()) {
            answers.gone(decision, agentUid, reason);
        }
    }

    /** Makes the first agent in the order of succession queen, and starts a new term if that is another agent than before. */
    void crown() {
        var next = state.heir();
        var uid = next == null ? "" : next.uid();
        if (!uid.equals(state.queen().agentUid())) {
            state.queen(new Queen(uid, state.queen().term() + (uid.isEmpty() ? 0 : 1)));
            for (var decision : open()) {
                change(decision, transitions().succeeded(decision));
            }
        }
    }

    private void change(Decision before, Decision after) {
        if (after != before) {
            answers.store(after);
        }
    }

    private List<Decision> open() {
        return state.decisions().filter(Decision::open).sorted(Comparator.comparing(Decision::id)).toList();
    }
}
