package io.claudeflow.swarm.cli.decision;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.jobs.patch.Candidate;
import io.claudeflow.swarm.jobs.patch.Part;
import io.claudeflow.swarm.jobs.patch.VerdictLines;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes a decision in text. Pure. */
public final class Explanation {
    private Explanation() {}

    /** Facts about a decision in any state, one per line. */
    public static List<String> facts(JsonNode decision) {
        var lines = new ArrayList<String>();
        fact(lines, "Question", decision.path("question").asText());
        fact(lines, "Options", texts(decision.path("options"), "name"));
        fact(lines, "State", Decisions.standing(decision));
        fact(lines, "Decided", decision.path("option").asText(""));
        fact(lines, "Reason", decision.path("reason").asText(""));
        fact(lines, "Closes in", decision.path("closes").asText(""));
        fact(lines, "Task", decision.path("task").asText(""));
        fact(lines, "Votes", votes(decision));
        fact(lines, "Margin", decision.path("tally").path("margin").asText(""));
        fact(lines, "Rules", rules(decision));
        decision.path("electorate").forEach(voter -> fact(lines, "Voter", voter(voter)));
        return lines;
    }

    private static void fact(List<String> lines, String name, String value) {
        if (!value.isEmpty()) {
            lines.add("%-11s%s".formatted(name + ":", value));
        }
    }

    private static String texts(JsonNode list, String field) {
        return list.valueStream()
                .map(one -> one.path(field).asText())
                .collect(Collectors.joining(", "));
    }

    private static String votes(JsonNode decision) {
        return decision.path("tally")
                .path("votes")
                .properties()
                .stream()
                .map(vote -> vote.getKey() + " " + vote.getValue().asText())
                .collect(Collectors.joining(", "));
    }

    private static String rules(JsonNode decision) {
        var rules = decision.path("consensus");
        var threshold = rules.path("threshold").asText("");
        return rules.path("mode").asText() + (threshold.isEmpty() ? "" : ", threshold " + threshold) + ", quorum "
                + rules.path("quorum").asText() + ", deadline " + rules.path("deadline").asText();
    }

    private static String voter(JsonNode voter) {
        return voter.path("agent").asText() + (voter.path("queen").asBoolean() ? " (queen)" : "")
                + (voter.path("weight").decimalValue().compareTo(BigDecimal.ONE) == 0
                        ? ""
                        : " of weight " + voter.path("weight").asText())
                + (voter.path("voted").asBoolean()
                        ? " has voted"
                        : voter.path("lost").asBoolean() ? " was lost" : " has not voted");
    }

    /** Explains how the votes of a closed decision led to its outcome. */
    public static List<String> count(JsonNode decision) {
        var tally = decision.path("tally");
        var rules = decision.path("consensus");
        var lines = new ArrayList<String>();
        decision.path("baseline").asText().lines().limit(1).forEach(lines::add);
        decision.at("/division/parts").forEach(part -> lines.addAll(Part.of(part).lines()));
        for (var candidate : decision.path("candidates")) {
            lines.add(candidate(candidate, decision));
            if (candidate.has("proof")) {
                lines.add("  " + candidate.at("/proof/message").asText());
                if (candidate.at("/proof/review").asText().equals(Proof.ACCEPTED)) {
                    var reviewer = candidate.path("reviewer").asText();
                    lines.add("  The review" + (reviewer.isEmpty() ? "" : " by " + reviewer) + " has no objection.");
                }
                VerdictLines.expectations(candidate.path("proof")).forEach(line -> lines.add("  " + line));
            } else if (candidate.has("answer")) {
                VerdictLines.quote("It says:", candidate.path("answer").asText())
                        .forEach(line -> lines.add("  " + line));
            } else if (candidate.has("whyNot")) {
                lines.add("  It did not count, because " + candidate.path("whyNot").asText() + ".");
            }
            var failed = candidate.path("failedRounds");
            for (int round = 0; round < failed.size(); round++) {
                lines.add("  its check in round " + (round + 1) + ": " + failed.path(round).asText());
            }
        }
        if (decision.has("candidates")) {
            var chosen = decision.path("option").asText("no patch");
            if (tally.path("cast").asInt() > 0) {
                lines.add("The most votes win, and the choice in a tie is arbitrary: " + votes(decision) + ".");
            }
            lines.add("So " + Candidate.title(chosen, decision) + " is chosen" + whyChosen(decision, chosen) + ".");
            return lines.stream().map(Phrases::printable).toList();
        }
        lines.add("%s of %s voters voted, %s of them abstained, %s were lost.".formatted(tally.path("cast").asText(),
                tally.path("voters").asText(), tally.path("abstained").asText(), tally.path("lost").asText()));
        lines.add("A quorum of %s was needed, and %s was reached.".formatted(rules.path("quorum").asText(),
                tally.path("turnout").asText()));
        lines.add("%s: %s.".formatted(needed(rules), votes(decision)));
        var reason = decision.path("reason").asText("");
        var option = decision.path("kind").asText().equals("yesno") ? "" : decision.path("option").asText("");
        lines.add("So it is " + decision.path("outcome").asText() + (option.isEmpty() ? "" : ", " + option)
                + (reason.isEmpty() ? "." : " (" + reason + ")."));
        return lines;
    }

    private static String whyChosen(JsonNode decision, String chosen) {
        var passed = decision.path("candidates")
                .valueStream()
                .filter(one -> one.path("check").asText().equals("passed"))
                .toList();
        var reason = decision.path("reason").asText();
        if (reason.equals("NotProven")) {
            return ", because none is proven, and the task requires a proof";
        }
        if (reason.equals("NoVerdict")) {
            return " arbitrarily, because no judge gave a verdict";
        }
        if (passed.stream().map(one -> one.at("/proof/proven").asBoolean()).distinct().count() > 1) {
            return ", because a proven patch ranks before all others, whatever their votes";
        }
        if (decision.path("options").size() != 1 || !decision.has("option")) {
            return "";
        }
        if (decision.path("candidates").valueStream().anyMatch(one -> one.has("whyNot"))) {
            return ", because no other candidate has a better patch";
        }
        return passed.stream()
                .map(one -> one.at("/proof/reason").asText() + one.has("changedTest"))
                .distinct()
                .count() > 1
                        ? ", because the other patches that have passed rank lower"
                        : ", because no different patch has passed";
    }

    private static String candidate(JsonNode candidate, JsonNode decision) {
        long bytes = candidate.path("patchBytes").asLong();
        var name = candidate.path("name").asText();
        boolean hasModel = candidate.has("model") && !Candidate.isMerge(name, decision);
        return Candidate.title(name, decision) + (hasModel ? " (" + candidate.path("model").asText() + ")" : "")
                + " on "
                + candidate.path("agent").asText("no agent")
                + (candidate.has("failedRounds") ? ", round " + (candidate.path("failedRounds").size() + 1) : "") + ": "
                + (bytes == 0 ? "no patch" : "a patch of " + bytes + " bytes")
                + (candidate.has("changedTest")
                        ? " that changes tests in " + candidate.path("changedTest").asText()
                        : "")
                + (candidate.has("check") ? ", check " + candidate.path("check").asText() : "")
                + (candidate.path("findings").asInt() > 0
                        ? " with " + Phrases.counted(candidate.path("findings").asInt(), "finding")
                        : "")
                + (candidate.has("message") ? " (" + candidate.path("message").asText() + ")" : "");
    }

    /** The question, the {@link #count} and each ballot of a closed decision. */
    public static List<String> reasons(JsonNode decision, JsonNode export) {
        var lines = new ArrayList<>(List.of(decision.path("question").asText()));
        lines.addAll(count(decision));
        for (var ballot : export.path("ballots")) {
            var why = ballot.path("reason").asText("");
            lines.add("  round %s, %s: %s%s".formatted(ballot.path("round").asText(), name(export, ballot),
                    ballot.path("choice").asText(), why.isEmpty() ? "" : ", because " + why));
        }
        return lines;
    }

    private static String name(JsonNode export, JsonNode ballot) {
        var uid = ballot.path("agentUid").asText();
        return export.path("electorate")
                .valueStream()
                .filter(voter -> voter.path("uid").asText().equals(uid))
                .findFirst()
                .map(voter -> voter.path("agent").asText())
                .orElse(uid);
    }

    private static String needed(JsonNode rules) {
        var threshold = rules.path("threshold").asText("");
        return switch (rules.path("mode").asText()) {
            case "queen" -> "The queen decides";
            case "unanimous" -> "All have to agree";
            case "ranked" -> "The ranking counts, by " + rules.path("ranked").asText();
            default -> threshold.isEmpty()
                    ? "More than half of the votes win"
                    : "More than half of the votes win, and at least " + threshold + " of them";
        };
    }
}
