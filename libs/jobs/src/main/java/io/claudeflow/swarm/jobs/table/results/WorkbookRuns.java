package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.answers.ModelElements;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.marks.CorrectedRun;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.tables.book.StoreState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the update of a workbook has to know about the runs of a table, beside their values. */
final class WorkbookRuns {
    /** The field of a run for which a retry has asked for a new answer. */
    private static final String REDONE = "redone";
    private static final String OF_SCRIPT = "ofScript";

    private WorkbookRuns() {}

    /** Marks the runs of one task that come from a script, and the runs for which a retry has asked for a new answer. */
    static void describe(NamedTask task, List<JsonNode> runs, TableFile file) {
        var resource = task.resource();
        boolean ofScript = resource != null
                && !resource.json().path("spec").findValuesAsText("executor").contains("llm");
        for (var run : runs) {
            var subtask = run.path("subtask").asText();
            var item = run.path("item").asText();
            if (ofScript) {
                ((ObjectNode) run).put(OF_SCRIPT, true);
            } else if (Stream.of(item, subtask, subtask + "/" + item).anyMatch(file.redone())) {
                ((ObjectNode) run).put(REDONE, true);
            }
        }
    }

    static StoreState storeState(List<JsonNode> runs) {
        var retracted = new HashSet<String>();
        var redone = new HashSet<String>();
        boolean stored = true;
        boolean ofModel = true;
        for (var run : runs) {
            if (run.has(TaskCorrections.RETRACTED)) {
                retracted.add(RunContents.of(run));
            }
            if (run.has(REDONE) || hasCorrectedList(run)) {
                redone.add(RunContents.of(run));
            }
            stored &= !run.has(TaskRuns.UNSTORED);
            ofModel &= !run.has(OF_SCRIPT);
        }
        return new StoreState(retracted::contains, stored, ofModel, redone::contains);
    }

    private static boolean hasCorrectedList(JsonNode run) {
        return CorrectedRun.isCorrected(run) && run.at("/sources/values")
                .propertyStream()
                .anyMatch(value -> value.getValue().has("was") && (value.getValue().path("was").isArray()
                        || Answers.read(run.path("result").asText()).at(value.getKey()).isArray()));
    }

    /** Returns the {@linkplain ModelElements names} of all elements in the answers for these contents. */
    static Set<String> elements(List<JsonNode> runs, Set<String> contents) {
        return runs.stream()
                .filter(run -> contents.contains(RunContents.of(run)))
                .flatMap(run -> new ModelElements(run).all())
                .collect(Collectors.toSet());
    }
}
