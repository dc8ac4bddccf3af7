package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.mesh.codes.ReleasedTexts;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.tables.book.StoreState;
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
import java.util.function.Supplier;

/**
 * The runs of a task, as the hive-mind lists them, with whole results and sources. One whose item is in an upload also has the field {@code data}.
 *
 * @param columns the heading of each field of that data; empty: the items are not the rows of a table
 * @param semicolons whether that table was a CSV file with this separator
 * @param jsonAnswers whether the results fit a schema, so that one in quotation marks is a JSON string
 * @param typedRows the values and formats of each item that is a row of a workbook
 * @param schemas the schema of the answers of each subtask, as far as it is known
 */
public record ItemResults(List<JsonNode> runs, Map<String, String> columns, boolean semicolons, boolean jsonAnswers,
        Map<String, String> typedRows, Map<String, JsonNode> schemas, Explode explode) {
    /** For runs that have one row each, and no schema. */
    ItemResults(List<JsonNode> runs, Map<String, String> columns, boolean semicolons, boolean jsonAnswers) {
        this(runs, columns, semicolons, jsonAnswers, Map.of(), Map.of(), Explode.NONE);
    }

    /** Throws Invalid if the task has one schema, and that has no such array. */
    ItemResults exploded(Explode chosen) {
        if (schemas.size() == 1) {
            schemas.values().forEach(chosen::check);
        }
        return new ItemResults(runs, columns, semicolons, jsonAnswers, typedRows, schemas, chosen);
    }

    ItemResults with(List<JsonNode> others, Map<String, String> theirTypedRows) {
        return new ItemResults(others, columns, semicolons, jsonAnswers, theirTypedRows, schemas, explode);
    }

    public StoreState storeState() {
        return WorkbookRuns.storeState(runs);
    }

    public OutputTable table(Consumer<String> warnings) {
        explode.warning(runs).ifPresent(warnings);
        return ResultTable.of(this);
    }

    /**
     * Returns the results with the corrections of the task's submitter, and once the task has ended with the digest of each item.
     *
     * @param memories is asked at most once, because only some tasks need a client. The caller closes that
     */
    public static ItemResults of(NamedTask task, List<JsonNode> runs, Supplier<MemoryClient> memories,
            Consumer<String> warnings) throws InterruptedException {
        TablePart.of(task.resource())
                .ifPresent(part -> warnings.accept("this is only part " + part.number() + " of " + part.count()
                        + " of the table; for all of it, run: swarm task items " + task.name() + " --output FILE"));
        var memory = new LazyMemory(memories);
        var results = uncorrected(task, runs, memory, warnings);
        var corrections = new TaskCorrections(task, results, memory, warnings);
        // The console reads a running task again and again, and a workbook of it is no table to work in yet.
        if (task.resource() != null && TaskEnd.of(task.resource()).isPresent()) {
            corrections.findContents();
        }
        var stored = TaskCorrections.read(task, runs, memory, warnings);
        corrections.apply(stored);
        DateMarks.settle(runs);
        DerivedMarks.remove(runs, warnings);
        DuplicateMarks.add(runs, stored::of);
        return results;
    }

    static ItemResults uncorrected(NamedTask task, List<JsonNode> runs, LazyMemory memories, Consumer<String> warnings)
            throws InterruptedException {
        var results = completed(task, runs, memories, warnings);
        UnreadMarks.add(runs, !results.schemas.isEmpty());
        return results;
    }

    private static ItemResults completed(NamedTask task, List<JsonNode> runs, LazyMemory memories,
            Consumer<String> warnings) throws InterruptedException {
        var resource = task.resource();
        if (TablePart.of(resource).isPresent()) {
            runs.forEach(ItemResults::nameBudgetOfTable);
        }
        var upload = resource == null ? "" : resource.text("spec.each.data");
        // Only a SwarmTask shows its schemas.
        var schemas = new HashMap<String, JsonNode>();
        if (resource != null) {
            resource.json()
                    .at("/spec/subtasks")
                    .valueStream()
                    .filter(subtask -> subtask.has("answer"))
                    .forEach(subtask -> schemas.put(subtask.path("name").asText(), subtask.path("answer")));
        }
        var plain = new ItemResults(runs, Map.of(), false, resource == null || !schemas.isEmpty(), Map.of(), schemas,
                Explode.of(resource));
        if (upload.isEmpty() && runs.stream().noneMatch(run -> run.has("resultKey") || run.has("sourcesKey"))) {
            return plain;
        }
        var memory = memories.get();
        try {
            StoredField.RESULT.complete(runs, memory::get, warnings);
            StoredField.SOURCES.complete(runs, memory::get, warnings);
            return upload.isEmpty() ? plain : RunContents.read(memory, upload, plain::withData);
        } catch (IOException e) {
            warnings.accept(
                    "the items are shown by their numbers, because their data cannot be read: " + e.getMessage());
            return plain;
        }
    }

    /** The hive-mind knows only the share of one part, and a retry needs more than the budget of the whole table. */
    private static void nameBudgetOfTable(JsonNode run) {
        var message = run.path("message").asText();
        if (ReleasedTexts.saysTaskBudgetIsSpent(message)) {
            ((ObjectNode) run).put("message",
                    "the budget of the table is spent; to raise it, run 'swarm task retry "
                            + (message.contains("--max-cost") ? "--max-cost DOLLARS" : "--tokens N") + " TASK'");
        }
    }

    /** @param entries those of the upload {@code spec.each.data} */
    ItemResults withData(Map<String, FileVersion> entries) throws IOException {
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
