package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * All ballots of a closed decision, with everything that a recount needs: the rules, options and voters of its last round.
 *
 * @param standing options that could win in that round
 */
record BallotsResponse(String id, String kind, List<String> options, int round, List<String> standing,
        Map<String, String> consensus, List<Voter> electorate, List<Ballot> ballots, DecisionResponse.Tally tally) {
    record Voter(String uid, String agent, BigDecimal weight, boolean queen, boolean lost) {}

    /** A ballot; each hash is over the ballot and the hash before it. */
    record Ballot(int index, int round, String agentUid, String choice, String reason, String ballotId, String hash) {}

    static BallotsResponse of(Decision decision) {
        var question = decision.question();
        return new BallotsResponse(decision.id(), DecisionResponse.kind(question),
                question.options().stream().map(Question.Option::name).toList(), decision.round().number(),
                decision.round().standing().stream().map(option -> question.options().get(option).name()).toList(),
                decision.rules().settings().fields(),
                decision.electorate()
                        .stream()
                        .map(voter -> new Voter(voter.agentUid(), voter.name(), DecisionResponse.weight(voter.weight()),
                                voter.queen(), voter.lost()))
                        .toList(),
                decision.ballots()
                        .stream()
                        .map(ballot -> new Ballot(ballot.index(), ballot.round(), ballot.agentUid(),
                                question.shown(ballot.ranking()), ballot.reason(), ballot.id(), ballot.hash()))
                        .toList(),
                DecisionResponse.tally(decision));
    }
}
