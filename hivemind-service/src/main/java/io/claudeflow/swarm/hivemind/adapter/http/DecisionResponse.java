package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.ledger.patch.DivisionSummary;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.port.DecisionRequests.Seen;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A decision as JSON. While it is open, it shows who has voted, but not how; afterwards it has the tally.
 *
 * @param index  grows with every change; a later request can wait for the next change after it
 * @param closes time until its round or its veto period ends
 */
record DecisionResponse(String id, String state, String question, String kind, List<Option> options, String creator,
        @Nullable String task, int round, List<Voter> electorate, @Nullable String closes, Instant openedAt,
        @Nullable String outcome, @Nullable String option, @Nullable String reason, @Nullable Instant decidedAt,
        @Nullable Tally tally, Map<String, String> consensus, long index,
        @Nullable List<VoteSummary.Candidate> candidates, @Nullable String baseline,
        @Nullable DivisionSummary division) {
    private static final BigDecimal ONE = BigDecimal.valueOf(io.claudeflow.swarm.voting.Voter.ONE);

    record Option(String name, @Nullable String content) {}

    record Voter(String agent, BigDecimal weight, boolean queen, boolean voted, boolean lost) {}

    /** The result of the last round, with weights as in the electorate. */
    record Tally(int voters, int cast, int abstained, int lost, BigDecimal turnout, BigDecimal margin,
            Map<String, BigDecimal> votes, @Nullable String condorcet, String result) {}

    /** A list of decisions, the latest first. */
    record Decisions(List<DecisionResponse> decisions) {
        static Decisions of(List<Seen> seen) {
            return new Decisions(seen.stream().map(DecisionResponse::of).toList());
        }
    }

    static DecisionResponse of(Seen seen) {
        var decision = seen.decision();
        var question = decision.question();
        var outcome = decision.outcome();
        var option = outcome == null ? null : outcome.option();
        var left = seen.left();
        return new DecisionResponse(decision.id(), EnumNames.pascal(decision.state()), question.text(),
                kind(question),
                options(decision).stream()
                        .map(one -> new Option(one.name(), one.content().isEmpty() ? null : one.content()))
                        .toList(),
                decision.about().creator(), decision.about().task().isEmpty() ? null : decision.about().task(),
                decision.round().number(), electorate(decision), left == null ? null : Durations.format(shown(left)),
                decision.about().openedAt(), outcome == null ? null : EnumNames.pascal(outcome.kind()),
                option == null ? null : question.options().get(option).name(),
                outcome == null || outcome.reason().isEmpty() ? null : outcome.reason(),
                outcome == null ? null : outcome.at(), decision.open() ? null : tally(decision),
                decision.rules().settings().fields(), decision.seq(),
                seen.candidates().isEmpty() ? null : seen.candidates(), seen.baseline(), seen.division());
    }

    /** Rounds down to whole seconds, but leaves times below one second as they are. */
    private static Duration shown(Duration left) {
        return left.toSeconds() == 0 ? left : left.truncatedTo(ChronoUnit.SECONDS);
    }

    static String kind(Question question) {
        return question.kind().name().toLowerCase(Locale.ROOT).replace("_", "");
    }

    /** Hides the agents' answers while the decision is open: agents that still work on theirs must not see them. */
    private static List<Question.Option> options(Decision decision) {
        return decision.open() && decision.question().kind() == Question.Kind.ANSWERS
                ? List.of()
                : decision.question().options();
    }

    private static List<Voter> electorate(Decision decision) {
        return decision.electorate()
                .stream()
                .map(voter -> new Voter(voter.name(), weight(voter.weight()), voter.queen(),
                        decision.hasVoted(voter.agentUid()), voter.lost()))
                .toList();
    }

    static Tally tally(Decision decision) {
        var tally = decision.tally();
        var votes = new LinkedHashMap<String, BigDecimal>();
        for (int i = 0; i < tally.votes().size(); i++) {
            votes.put(decision.question().options().get(i).name(), weight(tally.votes().get(i)));
        }
        var condorcet = tally.condorcet();
        return new Tally(tally.voters(), tally.cast(), tally.abstained(), tally.lost(), tally.turnout(), tally.margin(),
                votes, condorcet == null ? null : decision.question().options().get(condorcet).name(),
                EnumNames.pascal(tally.result()));
    }

    static BigDecimal weight(long millionths) {
        var weight = BigDecimal.valueOf(millionths).divide(ONE, 6, RoundingMode.HALF_UP).stripTrailingZeros();
        return weight.scale() < 0 ? weight.setScale(0, RoundingMode.UNNECESSARY) : weight;
    }
}
