package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;

/** Marks each further document with the same bytes as to check, because a sum over the table would count its values again. */
final class DuplicateMarks {
    private static final String SAME = "the file has the same content as ";

    private DuplicateMarks() {}

    /** Call it after the corrections are applied. These belong to the content, so a confirmation of the first file must not clear the mark. */
    static void add(List<JsonNode> runs) {
        var firstByContent = new HashMap<List<String>, String>();
        for (int at = 0; at < runs.size(); at++) {
            var run = runs.get(at);
            if (!run.path("phase").asText().equals("Completed")) {
                continue;
            }
            var first = run.path("duplicateOf").textValue();
            // Without a lookup, and in an input table, equal items are no repeated documents.
            if (first == null && run.at("/sources/content").isTextual() && run.path("sources").has("status")
                    && !run.has("data")) {
                first = firstByContent.putIfAbsent(List.of(run.path("subtask").asText(), RunContents.of(run)),
                        run.path("item").asText());
            }
            if (first != null) {
                var doubt = SAME + first;
                RunMarks.change(run, sources -> sources.withArrayProperty("doubts").add(doubt));
                StoredRuns.changed(runs, at, run);
            }
        }
    }

    static boolean isMarked(JsonNode run) {
        return run.at("/sources/doubts").valueStream().anyMatch(doubt -> doubt.asText().startsWith(SAME));
    }
}
