package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.ReleasedStatus;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.marks.UnreadMarks;
import io.claudeflow.swarm.jobs.table.runs.LazyMemory;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredField;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Completes the runs that the hive-mind lists with what the shared memory has: whole results, sources, and the data of the items. Blocks. */
public final class ResultLoader {
    private ResultLoader() {}

    /**
     * Returns the results with the corrections of the task's submitter, and once the task has ended with the digest of each item.
     *
     * @param memories is asked at most once, because only some tasks need a client. The caller closes that
     */
    public static ItemResults corrected(NamedTask task, List<JsonNode> runs, Supplier<MemoryClient> memories,
            Consumer<String> warnings) throws InterruptedException {
        var memory = new LazyMemory(memories);
        var results = uncorrected(task, runs, memory, warnings);
        var corrections = new TaskCorrections(task, results, memory, warnings);
        // The digests are found only after the task's end, because the console reads a running task again and again, and nobody edits the workbook of a
        // running task.
        if (task.resource() != null && TaskEnd.of(task.resource()).isPresent()) {
            corrections.findContents();
        }
        return corrections.applyAndMark();
    }

    /** Returns the results of a saved table, whose runs have their digests, with the corrections of its submitter. */
    public static ItemResults corrected(NamedTask table, List<JsonNode> runs, Supplier<MemoryClient> memories,
            StoredTexts.Saved texts, Consumer<String> warnings) throws InterruptedException {
        var memory = new LazyMemory(memories);
        return new TaskCorrections(table, uncorrected(table, runs, memory, warnings).with(texts), memory, warnings)
                .applyAndMark();
    }

    /** Completes the runs in place, and returns them as the model has answered. */
    public static ItemResults uncorrected(NamedTask task, List<JsonNode> runs, LazyMemory memories,
            Consumer<String> warnings)
            throws InterruptedException {
        var results = completed(task, runs, memories, warnings);
        UnreadMarks.add(runs, !results.schemas().isEmpty());
        return results;
    }

    private static ItemResults completed(NamedTask task, List<JsonNode> runs, LazyMemory memories,
            Consumer<String> warnings) throws InterruptedException {
        var resource = task.resource();
        if (TablePart.of(resource).isPresent()) {
            runs.forEach(ResultLoader::nameBudgetOfTable);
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
            StoredField.SOURCES.completeInBatches(runs, memory, warnings);
            return upload.isEmpty() ? plain : RunContents.read(memory, upload, plain::withData);
        } catch (IOException e) {
            warnings.accept(
                    "the items are shown by their numbers, because their data cannot be read: " + e.getMessage());
            return plain;
        }
    }

    /** Rewrites the message about a spent budget. The hive-mind names the share of one part, but a retry has to raise the budget of the whole table. */
    private static void nameBudgetOfTable(JsonNode run) {
        var budget = run.path("spentBudget").asText(ReleasedStatus.spentBudget(run.path("message").asText()));
        if (budget.equals("TaskCost") || budget.equals("TaskTokens")) {
            ((ObjectNode) run).put("message",
                    "the budget of the table is spent; to raise it, run 'swarm task retry "
                            + (budget.equals("TaskCost") ? "--max-cost DOLLARS" : "--tokens N") + " TASK'");
        }
    }
}
