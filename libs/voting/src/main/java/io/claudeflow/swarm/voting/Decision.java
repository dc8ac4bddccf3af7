package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.voting.Tally.Result;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A decision, from its opening to its end.
 *
 * @param about      what was given when it opened
 * @param rules      of the present round
 * @param state      its state
 * @param round      the present one, or the last
 * @param electorate of that round, in the order of the topology
 * @param ballots    of all rounds, in the order in which they were counted
 * @param tallies    of the rounds that are over
 * @param outcome    set once it is decided; final once it is closed
 * @param seq        the ledger's sequence number of its last change
 */
public record Decision(About about, VotingRules rules, State state, Round round, List<Voter> electorate,
        List<Ballot> ballots,
        List<Tally> tallies, @Nullable Outcome outcome, long seq) {
    public Decision {
        electorate = Voters.of(electorate);
        ballots = Ballots.of(ballots);
        tallies = List.copyOf(tallies);
    }

    /**
     * What was given when it opened.
     *
     * @param creator  the account that opened it
     * @param task     UID of the task whose answers it is about; empty: none
     * @param openedAt as shown to people
     */
    public record About(String id, String creator, String task, Question question, Instant openedAt) {
        /** Whether only its creator may see it. That is so for a decision about a client's task, but not about a SwarmTask. */
        public boolean isPrivate() {
            return !task.isEmpty() && !creator.isEmpty() && !creator.startsWith(HivemindCommand.SubmitTask.LABELLED);
        }
    }

    /**
     * A round.
     *
     * @param number   from 1
     * @param standing indexes of the options that may win
     * @param deadline logged milliseconds: of its ballots, or of a veto; {@link Long#MAX_VALUE}: none
     * @param extended whether its creator has given it more time
     */
    public record Round(int number, List<Integer> standing, long deadline, boolean extended) {
        public Round {
            standing = List.copyOf(standing);
        }

        Round until(long time) {
            return new Round(number, standing, time, extended);
        }
    }

    /** The state of a decision. */
    public enum State {
        /** The voters are working on a task; their answers will be the ballots or the options. */
        SCHEDULED,
        /** Ballots are counted. */
        OPEN,
        /** It is decided, and can still be vetoed. */
        PROVISIONAL,
        /** It is final. */
        CLOSED
    }

    /**
     * How it ended.
     *
     * @param option what was approved or selected; null: nothing
     * @param reason a stable word, or a person's words; may be empty
     * @param at     as shown to people
     * @param time   logged milliseconds
     */
    public record Outcome(Kind kind, @Nullable Integer option, String reason, Instant at, long time) {
        public enum Kind {
            APPROVED,
            REJECTED,
            SELECTED,
            TIED,
            NO_MAJORITY,
            NO_QUORUM,
            VETOED,
            CANCELLED;

            static Kind of(Result result) {
                return valueOf(result.name());
            }
        }

        /** Whether the option was selected by the rule for ties. */
        public boolean isTieBroken() {
            return reason.equals(RoundCount.BY_ORDER) || reason.equals(RoundCount.BY_QUEEN);
        }
    }

    public String id() {
        return about.id();
    }

    public Question question() {
        return about.question();
    }

    /** Number of characters in all its texts. */
    public long size() {
        return question().text().length()
                + question().options().stream().mapToLong(one -> one.name().length() + one.content().length()).sum()
                + ballots.stream().mapToLong(Ballot::size).sum();
    }

    public boolean open() {
        return state == State.OPEN || state == State.SCHEDULED;
    }

    /** The count of the present round. */
    public RoundCount count() {
        return new RoundCount(rules, question(), round.standing(), round.number(), electorate, ballots);
    }

    /** The tally of the last round that is over; while the decision is open, that of the present round so far. */
    public Tally tally() {
        return open() || tallies.isEmpty() ? count().tally() : tallies.getLast();
    }

    /** The voter with that agent's UID; null: the agent does not vote. */
    public @Nullable Voter voter(String agentUid) {
        return Voters.of(electorate).find(agentUid);
    }

    /** An agent's ballots of all rounds, in order. */
    public List<Ballot> ballotsOf(String agentUid) {
        return Ballots.of(ballots).by(agentUid);
    }

    /** Whether an agent has voted in the present round. */
    public boolean hasVoted(String agentUid) {
        return Ballots.of(ballots).last(agentUid, round.number()) != null;
    }

    /** How many voters have put that option first in the present round. A voter's last ballot replaces its earlier ones. */
    public long supporters(@Nullable Integer option) {
        return ballots.stream()
                .filter(ballot -> ballot.equals(Ballots.of(ballots).last(ballot.agentUid(), round.number())))
                .filter(ballot -> !ballot.ranking().isEmpty() && ballot.ranking().getFirst().equals(option))
                .count();
    }

    /** The hash of the last ballot; without ballots, that of the decision's id. */
    String hash() {
        return ballots.isEmpty() ? Sha256.hex(id()) : ballots.getLast().hash();
    }

    static List<Integer> all(Question question) {
        return IntStream.range(0, question.options().size()).boxed().toList();
    }

    Decision with(State next, Round now, @Nullable Outcome end) {
        return new Decision(about, rules, next, now, electorate, ballots, tallies, end, seq);
    }

    Decision with(Ballot ballot) {
        return new Decision(about, rules, state, round, electorate, Ballots.of(ballots).and(ballot), tallies, outcome,
                seq);
    }

    Decision with(Tally over) {
        var more = new ArrayList<>(tallies);
        more.add(over);
        return new Decision(about, rules, state, round, electorate, ballots, more, outcome, seq);
    }

    Decision with(VotingRules other, List<Voter> voters) {
        return new Decision(about, other, state, round, voters, ballots, tallies, outcome, seq);
    }

    /** A copy with further options, all of which may win. */
    public Decision with(Question question) {
        return new Decision(new About(about.id(), about.creator(), about.task(), question, about.openedAt()), rules,
                state,
                new Round(round.number(), all(question), round.deadline(), round.extended()), electorate, ballots,
                tallies, outcome, seq);
    }

    public Decision withOptions(List<Question.Option> options) {
        return with(new Question(question().text(), question().kind(), options));
    }

    /** A copy with the sequence number of its last change. */
    public Decision at(long changed) {
        return new Decision(about, rules, state, round, electorate, ballots, tallies, outcome, changed);
    }

    /** Names the present round. A retry of a task opens another decision with the same id. */
    public String roundId() {
        return round.number() + (about.task().isEmpty() ? "" : "-" + about.openedAt().toEpochMilli());
    }
}
