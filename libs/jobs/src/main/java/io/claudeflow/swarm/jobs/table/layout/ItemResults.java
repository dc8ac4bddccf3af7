package io.claudeflow.swarm.jobs.table.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.marks.SumMarks;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The runs of a task, as the hive-mind lists them, with whole results and sources. A run whose item is in an upload also has the field {@code data}.
 *
 * @param columns the heading of each field of that data; empty if the items are not the rows of a table
 * @param semicolons whether that table was a CSV file with semicolons as separators
 * @param jsonAnswers whether the results follow a schema, so that a result in quotation marks is a JSON string
 * @param typedRows the values and formats of each item that is a row of a workbook
 * @param schemas the schema of the answers of each subtask, as far as it is known
 * @param sums the rules with which the runs were checked
 * @param texts the texts of the documents that are kept outside the swarm
 */
public record ItemResults(List<JsonNode> runs, Map<String, String> columns, boolean semicolons, boolean jsonAnswers,
        Map<String, String> typedRows, Map<String, JsonNode> schemas, Explode explode, SumMarks sums,
        StoredTexts.Saved texts) {
    /** For runs whose sums have not been checked. */
    public ItemResults(List<JsonNode> runs, Map<String, String> columns, boolean semicolons, boolean jsonAnswers,
            Map<String, String> typedRows, Map<String, JsonNode> schemas, Explode explode) {
        this(runs, columns, semicolons, jsonAnswers, typedRows, schemas, explode, SumMarks.NONE,
                StoredTexts.Saved.NONE);
    }

    /** For runs that have one row each, and no schema. */
    public ItemResults(List<JsonNode> runs, Map<String, String> columns, boolean semicolons, boolean jsonAnswers) {
        this(runs, columns, semicolons, jsonAnswers, Map.of(), Map.of(), Explode.NONE);
    }

    /** Throws Invalid if the task has one schema, and that has no such array. */
    public ItemResults exploded(Explode chosen) {
        if (schemas.size() == 1) {
            schemas.values().forEach(chosen::check);
        }
        return new ItemResults(runs, columns, semicolons, jsonAnswers, typedRows, schemas, chosen, sums, texts);
    }

    public ItemResults with(List<JsonNode> others, Map<String, String> theirTypedRows) {
        return new ItemResults(others, columns, semicolons, jsonAnswers, theirTypedRows, schemas, explode, sums, texts);
    }

    public ItemResults with(SumMarks checked) {
        return new ItemResults(runs, columns, semicolons, jsonAnswers, typedRows, schemas, explode, checked, texts);
    }

    public ItemResults with(StoredTexts.Saved saved) {
        return new ItemResults(runs, columns, semicolons, jsonAnswers, typedRows, schemas, explode, sums, saved);
    }

    public OutputTable table(Consumer<String> warnings) {
        explode.warning(runs).ifPresent(warnings);
        return ResultTable.of(this);
    }

    /**
     * Adds the data of each item to its run.
     *
     * @param entries the entries of the upload {@code spec.each.data}
     */
    public ItemResults withData(Map<String, FileVersion> entries) throws IOException {
        for (var run : runs) {
            var data = entries.get(ItemSettings.TEXTS + run.path("item").asText());
            if (data != null) {
                ((ObjectNode) run).put("data", text(data));
            }
        }
        var headings = new LinkedHashMap<String, String>();
        var stored = entries.get(ItemSettings.COLUMNS);
        if (stored != null) {
            JsonCells.of(text(stored)).forEach((field, heading) -> headings.put(field, heading.text()));
        }
        var typed = new HashMap<String, String>();
        var lines = entries.get(ItemSettings.TYPED_CELLS);
        if (lines != null) {
            // A later part of a table begins with a higher number.
            int first = entries.keySet()
                    .stream()
                    .filter(name -> name.startsWith(ItemSettings.TEXTS))
                    .map(name -> name.substring(ItemSettings.TEXTS.length()))
                    .filter(name -> name.matches("[0-9]{1,9}"))
                    .mapToInt(Integer::parseInt)
                    .min()
                    .orElse(1);
            text(lines).lines().forEachOrdered(line -> typed.put(String.valueOf(first + typed.size()), line));
        }
        return new ItemResults(runs, headings, entries.containsKey(ItemSettings.SEPARATOR), jsonAnswers, typed, schemas,
                explode);
    }

    private static String text(FileVersion entry) throws IOException {
        return new String(entry.bytes(), StandardCharsets.UTF_8);
    }
}
