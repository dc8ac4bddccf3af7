package io.claudeflow.swarm.client.decision;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.voting.Ballot;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Question.Kind;
import io.claudeflow.swarm.voting.RoundCount;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Counts the last round of a decision again from its exported ballots. Pure.
 *
 * @param right whether no ballot is missing or changed, and the count equals the published one
 * @param lines the result as text
 */
public record Recount(boolean right, List<String> lines) {
    private static final BigDecimal ONE = BigDecimal.valueOf(Voter.ONE);

    /** Counts the answer of {@code GET /v1/decisions/{id}/ballots}. */
    public static Recount of(JsonNode export) {
        var question = new Question("",
                export.path("kind").asText().equals("yesno") ? Kind.YES_NO : Kind.OPTIONS,
                list(export, "options").stream()
                        .map(one -> new Question.Option(one.asText(), ""))
                        .toList());
        var ballots = list(export, "ballots").stream().map(one -> ballot(question, one)).toList();
        var lines = new ArrayList<String>();
        boolean whole = Ballot.chained(export.path("id").asText(), ballots);
        lines.add(ballots.size() + " ballots, "
                + (whole ? "each as it was cast" : "but one is missing or is not as it was cast"));
        var tally = new RoundCount(rules(export), question, standing(question, export), export.path("round").asInt(),
                list(export, "electorate").stream().map(Recount::voter).toList(), ballots).tally();
        var counted = new LinkedHashMap<String, BigDecimal>();
        for (int i = 0; i < tally.votes().size(); i++) {
            counted.put(question.options().get(i).name(), BigDecimal.valueOf(tally.votes().get(i)).divide(ONE));
        }
        var published = export.path("tally");
        boolean same = counted.entrySet()
                .stream()
                .allMatch(vote -> published.path("votes")
                        .path(vote.getKey())
                        .decimalValue()
                        .compareTo(vote.getValue()) == 0)
                && published.path("result").asText().equalsIgnoreCase(tally.result().name().replace("_", ""));
        counted.forEach((option, votes) -> lines.add(option + ": " + votes.stripTrailingZeros().toPlainString()));
        lines.add(same
                ? "The count is right: " + published.path("result").asText()
                : "The count is another one: " + tally.result() + " instead of " + published.path("result").asText());
        return new Recount(whole && same, List.copyOf(lines));
    }

    private static List<JsonNode> list(JsonNode export, String field) {
        return export.path(field).valueStream().toList();
    }

    private static VotingRules rules(JsonNode export) {
        var fields = new LinkedHashMap<String, String>();
        export.path("consensus").properties().forEach(field -> fields.put(field.getKey(), field.getValue().asText()));
        return VotingRules.of(new DecisionSettings(fields));
    }

    private static List<Integer> standing(Question question, JsonNode export) {
        return list(export, "standing").stream().map(name -> question.indexOf(name.asText())).toList();
    }

    private static Voter voter(JsonNode voter) {
        return new Voter(voter.path("uid").asText(), voter.path("agent").asText(),
                voter.path("weight").decimalValue().multiply(ONE).longValueExact(), voter.path("queen").asBoolean(),
                voter.path("lost").asBoolean());
    }

    private static Ballot ballot(Question question, JsonNode ballot) {
        return new Ballot(ballot.path("round").asInt(), ballot.path("agentUid").asText(),
                question.choice(ballot.path("choice").asText()), ballot.path("ballotId").asText(),
                ballot.path("reason").asText(), ballot.path("index").asInt(), ballot.path("hash").asText());
    }
}
