package io.claudeflow.swarm.cli.decision;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.service.HivemindClient;
import java.util.List;
import java.util.Set;

/** Reads and follows decisions through the hive-mind's HTTP API. */
public record Decisions(HivemindClient hivemind, Terminal terminal) {
    public static final String PATH = "/v1/decisions";
    private static final Set<String> DECIDED = Set.of("Approved", "Selected");

    /** Path of one decision. */
    public static String path(String id) {
        return PATH + "/" + PercentEncoding.of(id);
    }

    /** Prints changes until the decision is closed, then the outcome; returns the exit code. */
    public int await(String id) throws InterruptedException {
        var said = "";
        for (long index = 0;;) {
            var decision = hivemind.get(path(id) + (index == 0 ? "" : "?wait=30s&index=" + index));
            index = decision.path("index").asLong();
            var news = standing(decision);
            if (!news.equals(said)) {
                terminal.say(news);
                said = news;
            }
            if (decision.path("state").asText().equals("Closed")) {
                terminal.line(decision.path(decision.has("option") ? "option" : "outcome").asText());
                return DECIDED.contains(decision.path("outcome").asText()) ? ExitCode.OK : ExitCode.FAILED;
            }
        }
    }

    /** State, outcome and votes of a decision in a few words. */
    static String standing(JsonNode decision) {
        var state = decision.path("state").asText();
        var outcome = decision.path("outcome").asText("");
        return state + (outcome.isEmpty() ? "" : ": " + outcome) + ", " + voted(decision) + " voted"
                + (decision.path("round").asInt() > 1 ? " in round " + decision.path("round").asText() : "");
    }

    /** Number of votes and voters, such as {@code 2/3}. */
    private static String voted(JsonNode decision) {
        var voters = decision.path("electorate");
        long voted = voters.valueStream()
                .filter(voter -> voter.path("voted").asBoolean())
                .count();
        return voted + "/" + voters.size();
    }

    /** Cells of the list: ID, STATE, OUTCOME, VOTED, QUESTION. */
    public static List<String> row(JsonNode decision) {
        return List.of(decision.path("id").asText(), decision.path("state").asText(),
                decision.path("outcome").asText("-"), voted(decision), decision.path("question").asText());
    }
}
