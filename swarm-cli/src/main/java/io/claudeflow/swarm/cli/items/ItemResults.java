package io.claudeflow.swarm.cli.items;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.agent.files.ZipFiles;
import io.claudeflow.swarm.cli.csv.JsonCells;
import io.claudeflow.swarm.cli.service.MemoryClient;
import io.claudeflow.swarm.cli.task.NamedTask;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The runs of a task, as the hive-mind lists them, with whole results. One whose item is in an upload also has the field {@code data}.
 *
 * @param columns the heading of each field of that data; empty: the items are not the rows of a table
 */
public record ItemResults(List<JsonNode> runs, Map<String, String> columns) {
    /** Longer results do not fit the heap together. */
    private static final long MAX_RESULT_BYTES = 64L << 20;

    /** @param memories opens a client, which only some tasks need */
    public static ItemResults of(NamedTask task, List<JsonNode> runs, Supplier<MemoryClient> memories,
            Terminal terminal) throws InterruptedException {
        var upload = task.resource() == null ? "" : task.resource().text("spec.each.data");
        if (upload.isEmpty() && runs.stream().noneMatch(run -> run.has("resultKey"))) {
            return new ItemResults(runs, Map.of());
        }
        try (var memory = memories.get()) {
            completeResults(runs, memory, terminal);
            return new ItemResults(runs, upload.isEmpty() ? Map.of() : addData(runs, memory, upload));
        } catch (IOException e) {
            terminal.say("swarm: warning: the items are shown by their numbers, because their data cannot be read: "
                    + e.getMessage());
            return new ItemResults(runs, Map.of());
        }
    }

    private static void completeResults(List<JsonNode> runs, MemoryClient memory, Terminal terminal)
            throws InterruptedException {
        long bytes = 0;
        for (var run : runs) {
            if (run.has("resultKey") && bytes < MAX_RESULT_BYTES) {
                try {
                    var whole = memory.get(run.path("resultKey").asText());
                    bytes += whole.length;
                    ((ObjectNode) run).put("result", new String(whole, StandardCharsets.UTF_8))
                            .put("resultTruncated", false);
                } catch (SwarmException e) {
                    terminal.say("swarm: warning: the result of " + run.path("step").asText() + " is cut: "
                            + e.getMessage());
                }
            }
        }
    }

    /** Returns the columns. */
    private static Map<String, String> addData(List<JsonNode> runs, MemoryClient memory, String upload)
            throws IOException {
        var file = Files.createTempFile("swarm-", ".zip");
        try {
            Files.copy(Json.read(new String(memory.part(StoredArchive.UPLOADS + "/" + upload), StandardCharsets.UTF_8),
                    StoredArchive.class).open(upload, memory::part), file, StandardCopyOption.REPLACE_EXISTING);
            var entries = ZipFiles.read(file);
            for (var run : runs) {
                var data = entries.get(ItemSettings.TEXTS + run.path("item").asText());
                if (data != null) {
                    ((ObjectNode) run).put("data", new String(data.bytes(), StandardCharsets.UTF_8));
                }
            }
            var columns = entries.get(ItemSettings.COLUMNS);
            return columns == null ? Map.of() : JsonCells.of(new String(columns.bytes(), StandardCharsets.UTF_8));
        } finally {
            Files.delete(file);
        }
    }
}
