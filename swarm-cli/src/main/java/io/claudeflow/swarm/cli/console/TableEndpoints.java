package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Line;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.jobs.saved.Document;
import io.claudeflow.swarm.jobs.saved.SavedTable;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.tables.table.TableFormat;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;

/** The table of a task's items, page by page and as a file. */
final class TableEndpoints {
    private static final int MAX_WARNINGS = 10;

    private final SwarmConnection swarm;
    private final LoadedTables tables;

    TableEndpoints(SwarmConnection swarm, LoadedTables tables) {
        this.swarm = swarm;
        this.tables = tables;
    }

    Map<String, Call.Endpoint> all() {
        return Map.of("GET " + LoadedTables.PATH + "/table", call -> TablePage.of(tables.load(call), call),
                "GET " + LoadedTables.PATH + "/table-file", this::file);
    }

    /** The file has the rows that exist now. What it lacks is in the header {@code Swarm-Warnings}, percent-encoded, with one warning on each line. */
    private HttpReply file(Call call) throws InterruptedException {
        var format = TableFormat.of("." + call.get("format"))
                .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, "format: has to be csv, xlsx or jsonl"));
        var loaded = tables.load(call);
        var warnings = new ArrayList<>(loaded.warnings());
        if (loaded.saved() instanceof SavedTable saved) {
            long waiting = saved.documents().stream().filter(Document::waits).count();
            if (waiting > 0) {
                warnings.add("the table still has " + Phrases.counted(waiting, "unread document"));
            }
        }
        var bytes = new ByteArrayOutputStream();
        try {
            format.write(loaded.table(), bytes, warnings::add);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "the file cannot be written: " + e.getMessage(), e);
        }
        // After an incomplete download, the job does not expire.
        if (warnings.isEmpty()) {
            Jobs.markCollected(swarm.api(), loaded.task(), JobLabel.EXTRACT);
        }
        var shown = warnings.stream().distinct().limit(MAX_WARNINGS).map(Line::printable).toList();
        return HttpReply.of(200, "application/octet-stream", Buffer.buffer(bytes.toByteArray()))
                .with("Swarm-Warnings", PercentEncoding.of(String.join("\n", shown)));
    }
}
