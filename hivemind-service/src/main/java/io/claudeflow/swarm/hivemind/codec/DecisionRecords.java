package io.claudeflow.swarm.hivemind.codec;

import io.claudeflow.swarm.hivemind.codec.v1.ActOnDecisionRecord;
import io.claudeflow.swarm.hivemind.codec.v1.ActRecord;
import io.claudeflow.swarm.hivemind.codec.v1.BallotRecord;
import io.claudeflow.swarm.hivemind.codec.v1.CastBallotRecord;
import io.claudeflow.swarm.hivemind.codec.v1.CouncilRecord;
import io.claudeflow.swarm.hivemind.codec.v1.ElectRecord;
import io.claudeflow.swarm.hivemind.codec.v1.OpenDecisionRecord;
import io.claudeflow.swarm.hivemind.codec.v1.OptionRecord;
import io.claudeflow.swarm.hivemind.codec.v1.QuestionKindRecord;
import io.claudeflow.swarm.hivemind.codec.v1.QuestionRecord;
import io.claudeflow.swarm.hivemind.codec.v1.TallyRecord;
import io.claudeflow.swarm.hivemind.codec.v1.VerdictRecord;
import io.claudeflow.swarm.hivemind.codec.v1.VoteRecord;
import io.claudeflow.swarm.hivemind.codec.v1.VoteResultRecord;
import io.claudeflow.swarm.hivemind.codec.v1.VoteStateRecord;
import io.claudeflow.swarm.hivemind.codec.v1.VoterRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.ActOnDecision.Act;
import io.claudeflow.swarm.hivemind.ledger.swarm.DecisionsImage;
import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.voting.Ballot;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Decision.Outcome;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Tally;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Converts decisions to records of the file format and back. */
final class DecisionRecords {
    private DecisionRecords() {}

    static OpenDecisionRecord write(LedgerCommand.OpenDecision open) {
        return OpenDecisionRecord.newBuilder()
                .setId(open.id())
                .setCreator(open.creator())
                .setQuestion(write(open.question()))
                .putAllRules(open.rules().settings().fields())
                .addAllElectorate(open.electorate().stream().map(DecisionRecords::write).toList())
                .build();
    }

    static LedgerCommand.OpenDecision read(OpenDecisionRecord record) {
        return new LedgerCommand.OpenDecision(record.getId(), record.getCreator(), read(record.getQuestion()),
                rules(record.getRulesMap()), record.getElectorateList().stream().map(DecisionRecords::read).toList());
    }

    static ElectRecord write(LedgerCommand.Elect elect) {
        return ElectRecord.newBuilder()
                .setTaskUid(elect.taskUid())
                .putAllRules(elect.rules().settings().fields())
                .addAllElectorate(elect.electorate().stream().map(DecisionRecords::write).toList())
                .build();
    }

    static LedgerCommand.Elect read(ElectRecord record) {
        return new LedgerCommand.Elect(record.getTaskUid(), rules(record.getRulesMap()),
                record.getElectorateList().stream().map(DecisionRecords::read).toList());
    }

    static CastBallotRecord write(LedgerCommand.CastBallot cast) {
        return CastBallotRecord.newBuilder()
                .setDecision(cast.decision())
                .setAgentUid(cast.agentUid())
                .addAllRanking(cast.ranking())
                .setBallotId(cast.ballotId())
                .setReason(cast.reason())
                .setQueenTerm(cast.queenTerm())
                .build();
    }

    static LedgerCommand.CastBallot read(CastBallotRecord record) {
        return new LedgerCommand.CastBallot(record.getDecision(), record.getAgentUid(), record.getRankingList(),
                record.getBallotId(), record.getReason(), record.getQueenTerm());
    }

    static ActOnDecisionRecord write(LedgerCommand.ActOnDecision act) {
        return ActOnDecisionRecord.newBuilder().setDecision(act.decision()).setAct(switch (act.act()) {
            case CANCEL -> ActRecord.ACT_CANCEL;
            case VETO -> ActRecord.ACT_VETO;
            case EXTEND -> ActRecord.ACT_EXTEND;
        }).setReason(act.reason()).setMillis(act.millis()).build();
    }

    static LedgerCommand.ActOnDecision read(ActOnDecisionRecord record) {
        var act = switch (record.getAct()) {
            case ACT_CANCEL -> Act.CANCEL;
            case ACT_VETO -> Act.VETO;
            case ACT_EXTEND -> Act.EXTEND;
            case ACT_UNSPECIFIED, UNRECOGNIZED -> throw SpecRecords.unknown("act", record.getActValue());
        };
        return new LedgerCommand.ActOnDecision(record.getDecision(), act, record.getReason(), record.getMillis());
    }

    static CouncilRecord write(DecisionsImage decisions) {
        return CouncilRecord.newBuilder()
                .setQueen(decisions.queen().agentUid())
                .setQueenTerm(decisions.queen().term())
                .putAllClosed(decisions.totals())
                .build();
    }

    static DecisionsImage read(CouncilRecord record, List<Decision> decisions) {
        return new DecisionsImage(new Queen(record.getQueen(), record.getQueenTerm()), decisions,
                record.getClosedMap());
    }

    static VoteRecord write(Decision decision) {
        var about = decision.about();
        var round = decision.round();
        var record = VoteRecord.newBuilder()
                .setId(about.id())
                .setCreator(about.creator())
                .setTask(about.task())
                .setQuestion(write(about.question()))
                .setOpenedMillis(about.openedAt().toEpochMilli())
                .putAllRules(decision.rules().settings().fields())
                .setState(switch (decision.state()) {
                    case SCHEDULED -> VoteStateRecord.VOTE_SCHEDULED;
                    case OPEN -> VoteStateRecord.VOTE_OPEN;
                    case PROVISIONAL -> VoteStateRecord.VOTE_PROVISIONAL;
                    case CLOSED -> VoteStateRecord.VOTE_CLOSED;
                })
                .setRound(round.number())
                .addAllStanding(round.standing())
                .setExtended(round.extended())
                .addAllElectorate(decision.electorate().stream().map(DecisionRecords::write).toList())
                .addAllBallots(decision.ballots().stream().map(DecisionRecords::write).toList())
                .addAllTallies(decision.tallies().stream().map(DecisionRecords::write).toList())
                .setSeq(decision.seq());
        if (round.deadline() != Long.MAX_VALUE) {
            record.setDeadline(round.deadline());
        }
        var outcome = decision.outcome();
        if (outcome != null) {
            record.setOutcome(write(outcome));
        }
        return record.build();
    }

    static Decision read(VoteRecord record) {
        var state = switch (record.getState()) {
            case VOTE_SCHEDULED -> Decision.State.SCHEDULED;
            case VOTE_OPEN -> Decision.State.OPEN;
            case VOTE_PROVISIONAL -> Decision.State.PROVISIONAL;
            case VOTE_CLOSED -> Decision.State.CLOSED;
            case VOTE_UNSPECIFIED, UNRECOGNIZED ->
                throw SpecRecords.unknown("state of a decision", record.getStateValue());
        };
        var about = new Decision.About(record.getId(), record.getCreator(), record.getTask(),
                read(record.getQuestion()),
                Instant.ofEpochMilli(record.getOpenedMillis()));
        var round = new Decision.Round(record.getRound(), record.getStandingList(),
                record.hasDeadline() ? record.getDeadline() : Long.MAX_VALUE, record.getExtended());
        return new Decision(about, rules(record.getRulesMap()), state, round,
                record.getElectorateList().stream().map(DecisionRecords::read).toList(),
                record.getBallotsList().stream().map(DecisionRecords::read).toList(),
                record.getTalliesList().stream().map(DecisionRecords::read).toList(),
                record.hasOutcome() ? read(record.getOutcome()) : null, record.getSeq());
    }

    private static VotingRules rules(Map<String, String> fields) {
        return VotingRules.of(new DecisionSettings(fields));
    }

    private static QuestionRecord write(Question question) {
        return QuestionRecord.newBuilder().setText(question.text()).setKind(switch (question.kind()) {
            case YES_NO -> QuestionKindRecord.YES_NO;
            case OPTIONS -> QuestionKindRecord.OPTIONS;
            case ANSWERS -> QuestionKindRecord.ANSWERS;
        })
                .addAllOptions(question.options()
                        .stream()
                        .map(option -> OptionRecord.newBuilder()
                                .setName(option.name())
                                .setContent(option.content())
                                .build())
                        .toList())
                .build();
    }

    private static Question read(QuestionRecord record) {
        var kind = switch (record.getKind()) {
            case YES_NO -> Question.Kind.YES_NO;
            case OPTIONS -> Question.Kind.OPTIONS;
            case ANSWERS -> Question.Kind.ANSWERS;
            case QUESTION_UNSPECIFIED, UNRECOGNIZED ->
                throw SpecRecords.unknown("kind of question", record.getKindValue());
        };
        return new Question(record.getText(), kind, record.getOptionsList()
                .stream()
                .map(option -> new Question.Option(option.getName(), option.getContent()))
                .toList());
    }

    private static VoterRecord write(Voter voter) {
        return VoterRecord.newBuilder()
                .setAgentUid(voter.agentUid())
                .setName(voter.name())
                .setWeight(voter.weight())
                .setQueen(voter.queen())
                .setLost(voter.lost())
                .build();
    }

    private static Voter read(VoterRecord record) {
        return new Voter(record.getAgentUid(), record.getName(), record.getWeight(), record.getQueen(),
                record.getLost());
    }

    private static BallotRecord write(Ballot ballot) {
        return BallotRecord.newBuilder()
                .setRound(ballot.round())
                .setAgentUid(ballot.agentUid())
                .addAllRanking(ballot.ranking())
                .setId(ballot.id())
                .setReason(ballot.reason())
                .setIndex(ballot.index())
                .setHash(ballot.hash())
                .build();
    }

    private static Ballot read(BallotRecord record) {
        return new Ballot(record.getRound(), record.getAgentUid(), record.getRankingList(), record.getId(),
                record.getReason(), record.getIndex(), record.getHash());
    }

    private static TallyRecord write(Tally tally) {
        var record = TallyRecord.newBuilder()
                .setRound(tally.round())
                .setVoters(tally.voters())
                .setCast(tally.cast())
                .setAbstained(tally.abstained())
                .setLost(tally.lost())
                .setWeight(tally.weight())
                .setCastWeight(tally.castWeight())
                .setDecisive(tally.decisive())
                .addAllVotes(tally.votes())
                .setResult(write(Outcome.Kind.valueOf(tally.result().name())))
                .setReason(tally.reason());
        if (tally.condorcet() != null) {
            record.setCondorcet(tally.condorcet());
        }
        if (tally.winner() != null) {
            record.setWinner(tally.winner());
        }
        return record.build();
    }

    private static Tally read(TallyRecord record) {
        return new Tally(record.getRound(), record.getVoters(), record.getCast(), record.getAbstained(),
                record.getLost(),
                record.getWeight(), record.getCastWeight(), record.getDecisive(), record.getVotesList(),
                record.hasCondorcet() ? record.getCondorcet() : null,
                Tally.Result.valueOf(read(record.getResult(), record.getResultValue()).name()),
                record.hasWinner() ? record.getWinner() : null, record.getReason());
    }

    private static VerdictRecord write(Outcome outcome) {
        var record = VerdictRecord.newBuilder()
                .setKind(write(outcome.kind()))
                .setReason(outcome.reason())
                .setAtMillis(outcome.at().toEpochMilli())
                .setTime(outcome.time());
        if (outcome.option() != null) {
            record.setOption(outcome.option());
        }
        return record.build();
    }

    private static Outcome read(VerdictRecord record) {
        return new Outcome(read(record.getKind(), record.getKindValue()),
                record.hasOption() ? record.getOption() : null,
                record.getReason(), Instant.ofEpochMilli(record.getAtMillis()), record.getTime());
    }

    private static VoteResultRecord write(Outcome.Kind kind) {
        return switch (kind) {
            case APPROVED -> VoteResultRecord.RESULT_APPROVED;
            case REJECTED -> VoteResultRecord.RESULT_REJECTED;
            case SELECTED -> VoteResultRecord.RESULT_SELECTED;
            case TIED -> VoteResultRecord.RESULT_TIED;
            case NO_MAJORITY -> VoteResultRecord.RESULT_NO_MAJORITY;
            case NO_QUORUM -> VoteResultRecord.RESULT_NO_QUORUM;
            case VETOED -> VoteResultRecord.RESULT_VETOED;
            case CANCELLED -> VoteResultRecord.RESULT_CANCELLED;
        };
    }

    private static Outcome.Kind read(VoteResultRecord kind, int number) {
        return switch (kind) {
            case RESULT_APPROVED -> Outcome.Kind.APPROVED;
            case RESULT_REJECTED -> Outcome.Kind.REJECTED;
            case RESULT_SELECTED -> Outcome.Kind.SELECTED;
            case RESULT_TIED -> Outcome.Kind.TIED;
            case RESULT_NO_MAJORITY -> Outcome.Kind.NO_MAJORITY;
            case RESULT_NO_QUORUM -> Outcome.Kind.NO_QUORUM;
            case RESULT_VETOED -> Outcome.Kind.VETOED;
            case RESULT_CANCELLED -> Outcome.Kind.CANCELLED;
            case RESULT_UNSPECIFIED, UNRECOGNIZED -> throw SpecRecords.unknown("outcome of a decision", number);
        };
    }
}
