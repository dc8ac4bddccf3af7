package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What one row of a table shows of an answer: all of it, one record of a file that is split, or one element of a list.
 *
 * @param pointer the JSON pointer of that part
 */
record TableRow(String pointer, JsonNode json) {
    /** Returns the rows of a run's answer. Empty: the run has no fields, or its task does not ask for checks. */
    static List<TableRow> ofRun(JsonNode run, Map<String, JsonNode> schemas) {
        return run.path("phase").asText().equals("Completed") && run.path("sources").has("status")
                && RunContents.hasFields(run)
                        ? ofAnswer(Answers.read(run.path("result").asText()), run.path("subtask").asText(), schemas)
                        : List.of();
    }

    static List<TableRow> ofAnswer(JsonNode answer, String subtask, Map<String, JsonNode> schemas) {
        var records = AnswerPart.Key.RECORDS.path();
        return AnswerSchema.of(schemas.getOrDefault(subtask, MissingNode.getInstance())).hasRecords()
                ? new TableRow(records, answer.at(records)).elements()
                : List.of(new TableRow("", answer));
    }

    /** Returns the elements, if this is a list. */
    List<TableRow> elements() {
        return IntStream.range(0, json.isArray() ? json.size() : 0)
                .mapToObj(at -> new TableRow(pointer + "/" + at, json.path(at)))
                .toList();
    }

    /** Returns the values by their pointers, which are relative to the row. A list is one value. */
    Map<String, JsonNode> cells() {
        var cells = new LinkedHashMap<String, JsonNode>();
        addCells(json, "", cells);
        return cells;
    }

    private static void addCells(JsonNode value, String pointer, Map<String, JsonNode> cells) {
        if (value.isObject()) {
            value.forEachEntry((field, inner) -> addCells(inner, pointer + AnswerPart.step(field), cells));
        } else {
            cells.put(pointer, value);
        }
    }

    static boolean isEmpty(JsonNode value) {
        return !value.isContainerNode() && value.asText("").isBlank();
    }

    /** Whether a person has confirmed a value of this row as the model gave it. */
    boolean hasConfirmation(JsonNode run) {
        return cells().keySet()
                .stream()
                .map(cell -> run.at("/sources/values").path(pointer + cell))
                .anyMatch(facts -> facts.has("confirmed") && !facts.has("was"));
    }
}
