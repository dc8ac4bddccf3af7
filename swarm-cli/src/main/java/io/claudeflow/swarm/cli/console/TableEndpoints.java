package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.corrections.CorrectionStore;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.jobs.table.results.ResultLoader;
import io.claudeflow.swarm.jobs.table.results.TaskCorrections;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.TableFormat;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The table of a task's items, page by page and as a file, and its corrections. */
final class TableEndpoints {
    private final SwarmConnection swarm;
    /** Reading 10,000 rows takes seconds, so a filter or another page uses the last table again. */
    private volatile @Nullable Loaded last;

    /**
     * @param version changes with the status of a SwarmTask and with the corrections of its submitter; empty: the table is read each time
     * @param refusal why this person cannot correct the table; empty: they can
     */
    record Loaded(NamedTask task, String version, ItemResults results, OutputTable table, List<String> warnings,
            String refusal) {}

    TableEndpoints(SwarmConnection swarm) {
        this.swarm = swarm;
    }

    Map<String, Call.Endpoint> all() {
        return Map.of("GET /api/tasks/{name}/table", call -> TablePage.of(load(call), call),
                "GET /api/tasks/{name}/table-file", this::file,
                "GET /api/tasks/{name}/corrections",
                call -> Map.of("version", versionOfCorrections(named(call)).orElse("unknown")),
                "POST /api/tasks/{name}/corrections", this::correct);
    }

    private NamedTask named(Call call) throws InterruptedException {
        var task = swarm.task(call.get("name"));
        return task.resource() != null
                ? task
                : swarm.on(() -> task.withSubmitter(swarm.hivemind()), "hivemind");
    }

    /** Empty: the memory does not answer. Reading the table then warns of that. */
    private Optional<String> versionOfCorrections(NamedTask task) throws InterruptedException {
        try {
            return Optional.of(!TaskCorrections.hasMemory(task) || task.submitter().isEmpty()
                    ? ""
                    : swarm.on(() -> new CorrectionStore(swarm.memory(), task.submitter()).version(), "memory"));
        } catch (SwarmException unreadable) {
            return Optional.empty();
        }
    }

    private Loaded load(Call call) throws InterruptedException {
        var task = named(call);
        var resource = task.resource();
        var version = resource == null
                ? ""
                : versionOfCorrections(task).map(own -> resource.text("metadata.resourceVersion") + " " + own)
                        .orElse("");
        var known = last;
        if (known == null || version.isEmpty() || !known.task().uid().equals(task.uid())
                || !known.version().equals(version) || !known.warnings().isEmpty()) {
            known = swarm.on(() -> read(task, version), "hivemind", "memory");
            last = known;
        }
        return known;
    }

    private Loaded read(NamedTask task, String version) throws InterruptedException {
        var runs = new ArrayList<JsonNode>();
        swarm.hivemind().each(task.path() + "/items", Map.of(), "items", runs::add);
        var warnings = new ArrayList<String>();
        var results = ResultLoader.corrected(task, Duplicates.of(task.resource()).addTo(runs), swarm::memory,
                warnings::add);
        return new Loaded(task, version, results, ResultTable.of(results), warnings, refusal(task));
    }

    private String refusal(NamedTask task) {
        try {
            TaskCorrections.requireOwn(task, swarm.api().person());
            return "";
        } catch (SwarmException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private Object correct(Call call) throws InterruptedException {
        var loaded = load(call);
        var edits = TableSheet.of(loaded.results(), loaded.table(), call.body().path("sheet").asText())
                .edits(call.body());
        var warnings = new ArrayList<String>();
        // Storing may add to the runs, which other requests are reading.
        var results = loaded.results();
        var own = results.with(results.runs().stream().<JsonNode>map(JsonNode::deepCopy).toList(), results.typedRows());
        var _ = swarm.on(
                () -> TaskCorrections.store(loaded.task(), own, edits, swarm.memory(), swarm.api().person(),
                        warnings::add),
                "memory");
        return Map.of("warning", String.join("; ", warnings));
    }

    /** A download cannot show a warning, so a table that would need one is refused. */
    private HttpReply file(Call call) throws InterruptedException {
        var format = TableFormat.of("." + call.get("format"))
                .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, "format: has to be csv, xlsx or jsonl"));
        var loaded = load(call);
        var warnings = new ArrayList<>(loaded.warnings());
        var bytes = new ByteArrayOutputStream();
        try {
            format.write(loaded.table(), bytes, warnings::add);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "the file cannot be written: " + e.getMessage(), e);
        }
        if (!warnings.isEmpty()) {
            throw new SwarmException(ErrorCode.INVALID, "the file would be incomplete: " + warnings.getFirst());
        }
        Jobs.markCollected(swarm.api(), loaded.task(), JobLabel.EXTRACT);
        return HttpReply.of(200, "application/octet-stream", Buffer.buffer(bytes.toByteArray()));
    }
}
