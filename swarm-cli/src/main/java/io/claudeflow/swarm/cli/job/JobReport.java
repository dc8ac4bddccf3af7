package io.claudeflow.swarm.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a job has ended, as JSON for programs. The fields are a public API, which docs/reference/job-reports.md describes.
 *
 * @param exitCode that of the command
 * @param json all fields but {@code rows}, which could exceed the heap
 * @param table null: the job has no table
 */
public record JobReport(int exitCode, ObjectNode json, TaskOutput.@Nullable PrintedTable table) {
    public JobReport(int exitCode, ObjectNode json) {
        this(exitCode, json, null);
    }

    /** The fields that both jobs have. Call it last, so that it has all warnings. */
    static JobReport of(JobRunner.Ended ended, int exitCode, Terminal terminal) {
        var status = ended.status();
        var json = JsonNodeFactory.instance.objectNode()
                .put("task", ended.task().name())
                .put("uid", ended.task().uid())
                .put("phase", status.phase())
                .put("reason", status.reason().isEmpty() ? null : status.reason())
                .put("message", status.message().isEmpty() ? null : status.message())
                .removeNulls();
        terminal.warnings().forEach(json.putArray("warnings")::add);
        var stored = Objects.requireNonNull(ended.task().resource()).json().path("status");
        for (var field : List.of("usage", "proof", "pullRequest", "reuse")) {
            stored.optional(field).ifPresent(value -> json.set(field, value));
        }
        return new JobReport(exitCode, json);
    }

    /** The report of {@code swarm extract}, with the rows of the table that it has printed or written. */
    public static JobReport ofTable(JobRunner.Ended ended, Terminal terminal) {
        var report = of(ended, ended.exitCode(), terminal);
        var table = ended.table().table();
        if (table != null) {
            var paths = report.json.putObject("paths");
            table.fields()
                    .stream()
                    .filter(table.paths()::containsKey)
                    .forEach(field -> paths.put(field, table.paths().get(field)));
        }
        return new JobReport(report.exitCode, report.json, ended.table());
    }

    /** Returns the elements of the field {@code rows}, each of which is made when it is needed. */
    public Stream<ObjectNode> rows() {
        var printed = table;
        var all = printed == null ? null : printed.table();
        return printed == null || all == null
                ? Stream.empty()
                : IntStream.range(0, all.rows().size()).mapToObj(at -> row(all, at, printed.runs()));
    }

    void write(Path file) throws IOException {
        try (var out = Files.newBufferedWriter(file)) {
            var fields = json.toString();
            if (table == null) {
                out.write(fields + "\n");
                return;
            }
            out.append(fields, 0, fields.length() - 1).write(",\"rows\":[");
            var separator = "";
            for (var rows = rows().iterator(); rows.hasNext(); separator = ",") {
                out.write(separator + rows.next());
            }
            out.write("]}\n");
        }
    }

    private static ObjectNode row(OutputTable table, int at, List<JsonNode> runs) {
        var origin = table.origin(at);
        var run = runs.get(origin.run());
        var row = JsonNodeFactory.instance.objectNode().put("item", origin.item());
        if (!run.path("phase").asText().equals("Completed")) {
            row.put("error", run.path("message").asText(run.path("phase").asText()));
        }
        if (origin.lookup() != OutputTable.Lookup.NONE) {
            row.put("status", origin.lookup().status());
        }
        if (!origin.pointer().isEmpty()) {
            row.put("pointer", origin.pointer()).put("element", origin.element());
        }
        addCells(row, table.fields(), table.rows().get(at));
        return row;
    }

    private static void addCells(ObjectNode row, List<String> columns, List<JsonCells.Cell> cells) {
        var toCheck = row.putArray("toCheck");
        var values = row.putObject("cells");
        var sources = row.putObject("sources");
        for (int at = 0; at < cells.size(); at++) {
            var cell = cells.get(at);
            var column = columns.get(at);
            switch (cell.type()) {
                case STRING -> values.put(column, cell.text());
                case NULL -> values.putNull(column);
                // Numbers keep their digits.
                case NUMBER, BOOLEAN, NESTED -> values.putRawValue(column, new RawValue(cell.text()));
            }
            cell.sources().forEach(source -> sources.withArrayProperty(column).add(source.facts()));
            if (cell.isToCheck()) {
                toCheck.add(column);
            }
        }
    }
}
