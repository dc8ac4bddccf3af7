package io.claudeflow.swarm.jobs.patch;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import java.util.ArrayList;
import java.util.List;

/** Puts the end of a vote into lines without control characters. A {@code proof} has the fields of {@code status.proof}, or is missing. */
public final class VerdictLines {
    private static final int QUOTED_LINES = 40;
    private static final int OUTPUT_LINES = 20;

    private VerdictLines() {}

    /** Who has won and why, and what is known of the patch. An objection comes first. */
    public static List<String> ofWinner(String winner, JsonNode vote, JsonNode proof) {
        var lines = new ArrayList<String>();
        lines.add(winner + " has won" + (vote.has("reason") ? ", because " + vote.path("reason").asText() : "") + ".");
        if (proof.has("message")) {
            lines.add(hasObjection(proof) ? 0 : 1, message(proof));
        }
        if (proof.path("proven").asBoolean()) {
            lines.addAll(CandidateProgress.lastLines(vote.path("proofOutput").asText()));
        }
        lines.addAll(expectations(proof));
        return lines;
    }

    /** What the last model has said in a vote without a winner, unless the task's message has all of it. */
    public static List<String> lastAnswer(List<Candidate> candidates, String message) {
        return candidates.reversed()
                .stream()
                .filter(one -> !one.turn().answer().isEmpty())
                .findFirst()
                .filter(one -> !message.contains(one.turn().answer().replaceAll("\\s+", " ")))
                .map(one -> quote(one.label() + " says:", one.turn().answer()))
                .orElse(List.of());
    }

    /** How far the best patch of a vote without a winner has come, with the end of its check's output. A missing node gives no lines. */
    public static List<String> ofUnfinished(JsonNode unfinished) {
        if (unfinished.isMissingNode()) {
            return List.of();
        }
        var output = unfinished.path("output").asText().lines().toList();
        var lines = new ArrayList<>(List.of(findingsLeft(unfinished)));
        lines.addAll(quote("With that patch, the check's output ends with:",
                String.join("\n", output.subList(Math.max(0, output.size() - OUTPUT_LINES), output.size()))));
        return lines;
    }

    /** The counts of findings before and with an unfinished patch. */
    public static String findingsLeft(JsonNode unfinished) {
        return Phrases.printable("The check had "
                + Phrases.counted(unfinished.path("findingsBefore").asInt(), "finding")
                + " before, and still fails with " + unfinished.path("findings").asInt() + " after the patch of "
                + unfinished.path("candidate").asText() + "."
                + (unfinished.has("doubt")
                        ? " That count may be too low, because " + unfinished.path("doubt").asText() + "."
                        : ""));
    }

    public static List<String> expectations(JsonNode proof) {
        return quote("It changes these lines of existing tests:", proof.path("expectations").asText());
    }

    /** The heading, and below it the indented beginning of a text. An empty text gives no lines. */
    public static List<String> quote(String heading, String text) {
        var lines = text.stripTrailing().lines().toList();
        if (lines.isEmpty()) {
            return List.of();
        }
        var quoted = new ArrayList<>(List.of(heading));
        lines.stream().limit(QUOTED_LINES).forEach(line -> quoted.add("  " + Phrases.printable(line)));
        if (lines.size() > QUOTED_LINES) {
            quoted.add("  … and " + Phrases.counted(lines.size() - QUOTED_LINES, "more line"));
        }
        return quoted;
    }

    private static boolean hasObjection(JsonNode proof) {
        return proof.path("review").asText().equals(Proof.OBJECTED);
    }

    static String message(JsonNode proof) {
        return Phrases.printable(proof.path("message").asText().replaceAll("\\p{Cc}", " "));
    }
}
