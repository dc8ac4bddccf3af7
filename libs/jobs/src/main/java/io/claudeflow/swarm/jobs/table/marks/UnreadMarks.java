package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.Gaps;
import java.util.List;

/** Marks each run whose answer or item was not read completely, so that none of its rows looks correct. */
public final class UnreadMarks {
    private static final String CUT = "the result is cut";

    private UnreadMarks() {}

    /** @param hasSchema whether the answers have fields, of which a cut answer fills none */
    public static void add(List<JsonNode> runs, boolean hasSchema) {
        for (var run : runs) {
            if (!run.has("item") || !run.path("phase").asText().equals("Completed")) {
                continue;
            }
            if (run.path("resultTruncated").asBoolean() && (hasSchema || run.has("resultKey"))) {
                ((ObjectNode) run).put("phase", "Failed").put("message", CUT);
            } else if (!run.has("sources")) {
                markWarnings(run);
            }
        }
    }

    /** Whether the run has failed only in the table, because the command could not read its whole answer. */
    public static boolean isCut(JsonNode run) {
        return run.path("message").asText().equals(CUT);
    }

    /** Without a lookup, the agent can report its doubts only as a warning. */
    private static void markWarnings(JsonNode run) {
        var doubts = run.path("warnings")
                .valueStream()
                .map(JsonNode::asText)
                .filter(warning -> warning.startsWith(Gaps.HEADING))
                .map(Gaps::reason)
                .toList();
        if (!doubts.isEmpty()) {
            RunMarks.change(run, sources -> doubts.forEach(sources.withArrayProperty("doubts")::add));
        }
    }
}
