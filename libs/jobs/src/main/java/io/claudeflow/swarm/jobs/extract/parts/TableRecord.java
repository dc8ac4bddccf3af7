package io.claudeflow.swarm.jobs.extract.parts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.jobs.extract.items.TableItems;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a later command needs to go on with a table of several parts. It names files of this machine that will be uploaded, so it is kept in the user's
 * state folder, and not in an annotation that other people can write. Its JSON is a stored format.
 *
 * @param table see {@link TablePart#table}
 * @param identity is equal for two commands that ask the same swarm for the same table
 * @param inputs a digest of the items and of the question
 * @param job the request, from which the same table can be read again
 * @param models the {@code languageModels} of its tasks
 * @param budget the budget of all parts together
 * @param ended whether the table was delivered, so that the same command begins a new table
 */
public record TableRecord(String table, String identity, String inputs, Path directory, JsonNode job,
        List<String> models,
        TableItems.Limits limits, TaskBudget budget, boolean ended) {
    /** No swarm can have this name. */
    private static final String FOLDER = ".tables";

    public TableRecord with(JsonNode newJob, TaskBudget newBudget, boolean hasEnded) {
        return new TableRecord(table, identity, inputs, directory, newJob, models, limits, newBudget, hasEnded);
    }

    public static Optional<TableRecord> find(Caller caller, String table) {
        // The id is the value of a label, which anybody may have set.
        return table.matches("[a-z0-9-]+") ? read(folder(caller).resolve(table + ".json")) : Optional.empty();
    }

    /** Returns the tables with this identity that have not ended. It deletes the records whose tasks have expired. */
    public static List<TableRecord> unfinished(Caller caller, String identity) {
        var found = new ArrayList<TableRecord>();
        try (var files = Files.newDirectoryStream(folder(caller))) {
            for (var file : files) {
                if (Files.getLastModifiedTime(file).toInstant().plus(JobLabel.LIFETIME).isBefore(Instant.now())) {
                    Files.deleteIfExists(file);
                }
                read(file).filter(one -> !one.ended && one.identity.equals(identity)).ifPresent(found::add);
            }
        } catch (IOException none) {
            // A new table pays for no kept answer either.
        }
        return found;
    }

    private static Optional<TableRecord> read(Path file) {
        try {
            var json = Json.read(Files.readAllBytes(file));
            return json.has("table") ? Optional.of(of(json)) : Optional.empty();
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    static TableRecord of(JsonNode json) {
        return new TableRecord(json.path("table").asText(), json.path("identity").asText(),
                json.path("inputs").asText(),
                Path.of(json.path("directory").asText()), json.path("job"),
                json.path("models").valueStream().map(JsonNode::asText).toList(),
                new TableItems.Limits(json.at("/limits/items").asInt(), json.at("/limits/bytes").asLong()),
                TableBudget.read(json.path("budget")), json.path("ended").asBoolean());
    }

    ObjectNode json() {
        var json = JsonNodeFactory.instance.objectNode()
                .put("table", table)
                .put("identity", identity)
                .put("inputs", inputs)
                .put("directory", directory.toString())
                .put("ended", ended);
        json.set("job", job);
        models.forEach(json.putArray("models")::add);
        json.putObject("limits").put("items", limits.items()).put("bytes", limits.bytes());
        return json.set("budget", TableBudget.json(budget));
    }

    /** Only its owner can read the file. A failure is a warning, because this command does not need the record. */
    public void save(Caller caller) {
        var folder = folder(caller);
        try {
            var partial = Files.createTempFile(Files.createDirectories(folder), table, ".partial");
            Files.move(Files.write(partial, Json.bytes(json())), folder.resolve(table + ".json"),
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            caller.listener()
                    .warn("after an interruption, only the same command can go on with this table, and it may pay again for calls that were under way, because "
                            + folder + " cannot be written: " + e);
        }
    }

    /** Deletes the record of a table that no command will go on with. It has the names of the table's documents. */
    public static void delete(Caller caller, String table) {
        try {
            if (find(caller, table).isPresent()) {
                Files.delete(folder(caller).resolve(table + ".json"));
            }
        } catch (IOException e) {
            // The record expires with its tasks.
        }
    }

    private static Path folder(Caller caller) {
        return DataDirectory.of(caller, null, null).path().resolveSibling(FOLDER);
    }
}
