package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.CheckCount;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.results.ResultLoader;
import io.claudeflow.swarm.jobs.table.results.RowsToCheck;
import io.claudeflow.swarm.jobs.table.results.TableParts;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the whole table to which a task belongs. Any thread; blocks. */
record TaskTables(SwarmConnection swarm) {
    /** Changes with the rows and the rules of any part of the table, but not with the notes that reading or downloading the table leaves. */
    String version(KubeObject task) {
        var state = new StringBuilder();
        for (var part : TablePart.all(swarm.api(), task)) {
            var annotations = new TreeMap<>(part.map("metadata.annotations"));
            List.of(CheckCount.ANNOTATION, JobLabel.COLLECTED).forEach(annotations::remove);
            state.append(part.uid()).append(annotations).append(part.json().path("status"));
        }
        return Sha256.hex(state.toString());
    }

    /** Returns the results with their corrections. Call it inside {@link SwarmConnection#on}. */
    ItemResults read(NamedTask task, Consumer<String> warnings) throws InterruptedException {
        if (TablePart.of(task.resource()).isPresent()) {
            return TableParts.soFar(swarm.api(), task, warnings);
        }
        var runs = new ArrayList<JsonNode>();
        swarm.hivemind().each(task.path() + "/items", Map.of(), "items", runs::add);
        return ResultLoader.corrected(task, Duplicates.of(task.resource()).addTo(runs), swarm::memory, warnings);
    }

    /** Notes the rows to check for the lists, unless the table was read before its end. */
    void noteCount(NamedTask task, OutputTable table) {
        var resource = task.resource();
        if (resource != null && TaskEnd.of(resource).isPresent()) {
            RowsToCheck.note(swarm.api(), task, table);
        }
    }
}
