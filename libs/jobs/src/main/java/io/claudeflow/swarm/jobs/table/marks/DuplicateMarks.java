package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;

/** Marks each further document with the same bytes as to check, because a sum over the table would count its values again. */
public final class DuplicateMarks {
    private static final String SAME = "the file has the same content as ";

    private DuplicateMarks() {}

    /**
     * Call it after the corrections are applied. Only a confirmation in the duplicate's own row clears the mark.
     *
     * @param corrections returns the corrections of a content
     */
    public static void add(List<JsonNode> runs, Function<String, List<Correction>> corrections) {
        var firstByContent = new HashMap<List<String>, String>();
        for (int at = 0; at < runs.size(); at++) {
            var run = runs.get(at);
            if (!run.path("phase").asText().equals("Completed")) {
                continue;
            }
            var first = run.path("duplicateOf").textValue();
            // Equal items count as repeated documents only if their values were looked up, and if they are no rows of an input table.
            if (first == null && run.at("/sources/content").isTextual() && run.path("sources").has("status")
                    && !run.has("data")) {
                first = firstByContent.putIfAbsent(List.of(run.path("subtask").asText(), RunContents.of(run)),
                        run.path("item").asText());
            }
            if (first != null && corrections.apply(RunContents.of(run))
                    .stream()
                    .noneMatch(one -> one.copies().contains(run.path("item").asText()))) {
                var doubt = SAME + first;
                RunMarks.change(run, sources -> sources.withArrayProperty("doubts").add(doubt));
                StoredRuns.changed(runs, at, run);
            }
        }
    }

    /** Whether the run is marked as a duplicate, here or by {@link SimilarRowMarks}. */
    public static boolean isMarked(JsonNode run) {
        return run.at("/sources/doubts")
                .valueStream()
                .anyMatch(
                        doubt -> doubt.asText().startsWith(SAME) || doubt.asText().startsWith(SimilarRowMarks.SIMILAR));
    }
}
