package io.claudeflow.swarm.jobs.patch;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.client.task.UsageCost;
import java.util.List;
import java.util.Locale;

/**
 * What a part of a divided fix has done so far, for the command and the console. A text that is unknown is empty.
 *
 * @param files paths, or common prefixes of paths that are followed by {@code *}
 * @param findings the number of the baseline's findings in these files
 * @param instruction what the coordinator has told the part
 * @param leftOut why the merged patch lacks changes of this part; it continues the word "because"
 * @param state its phase, or "left out", or "partly left out"
 * @param cost such as "about $0.25"
 */
public record Part(String name, List<String> files, int findings, String instruction, String phase, String state,
        String agent, String model, long patchBytes, String leftOut, int turns, String lastCommand, long tokens,
        String cost) {
    /** A line names as many files as fit into this length, and at least one. */
    private static final int MAX_NAMES_CHARS = 45;

    /** None if the task's failure is not divided, or the ledger no longer has the task. */
    public static List<Part> all(LedgerTask.State state) {
        return state.task()
                .at("/division/parts")
                .valueStream()
                .map(json -> of(json, Activity.of(state, json.path("name").asText())))
                .toList();
    }

    /** Reads a part of the hive-mind's API, without its conversation. */
    public static Part of(JsonNode json) {
        return of(json, Activity.NONE);
    }

    private static Part of(JsonNode json, Activity activity) {
        var phase = json.path("phase").asText();
        var state = !json.has("leftOut") ? phase : json.path("partly").asBoolean() ? "partly left out" : "left out";
        return new Part(json.path("name").asText(), json.path("files").valueStream().map(JsonNode::asText).toList(),
                json.path("findings").asInt(), json.path("instruction").asText(), phase, state,
                json.path("agent").asText(), json.path("model").asText(activity.model()),
                json.path("patchBytes").asLong(), json.path("leftOut").asText(), activity.turns(),
                activity.lastCommand(), json.path("tokens").asLong(), UsageCost.of(json).brief().orElse(""));
    }

    public boolean hasEnded() {
        return Candidate.ENDED.contains(phase);
    }

    /** One line on what the part has to do, without control characters. */
    public String shareLine() {
        return name + " has " + share();
    }

    /** One line on what the part has done, without control characters. */
    public String stateLine() {
        return name + ": " + state
                + (turns == 0 ? "" : ", turn " + turns)
                + (tokens == 0 ? "" : String.format(Locale.ROOT, ", %,d tokens", tokens))
                + (cost.isEmpty() ? "" : ", " + cost);
    }

    /** The part's state and its share. The files come last, because a terminal cuts the end of a long line. */
    public String line() {
        return stateLine() + "; " + share();
    }

    /** The {@link #line}, and for a part that is left out the sentence that says why. */
    public List<String> lines() {
        var why = Candidate.oneLine(leftOut);
        return why.isEmpty()
                ? List.of(line())
                : List.of(line(), Candidate.sentence(name + " is " + state + ", because " + why));
    }

    private String share() {
        int named = Math.min(1, files.size());
        while (named < files.size() && String.join(", ", files.subList(0, named + 1)).length() <= MAX_NAMES_CHARS) {
            named++;
        }
        return Phrases.counted(findings, "finding") + " in "
                + Candidate.oneLine(String.join(", ", files.subList(0, named)))
                + (named < files.size() ? " and " + (files.size() - named) + " more" : "");
    }
}
