package io.claudeflow.swarm.jobs.extract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.claudeflow.swarm.jobs.run.JobReport;
import io.claudeflow.swarm.jobs.table.results.DeliveredTable;
import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the report of an extract job, which docs/reference/job-reports.md describes. */
public final class ExtractReport {
    private ExtractReport() {}

    /** @param warnings all warnings that the job's listener has got */
    public static JobReport of(ExtractOutcome.Ended ended, List<String> warnings) {
        var report = JobReport.of(ended.task(), ended.status(), ended.exitCode(), warnings);
        return switch (ended) {
            case ExtractOutcome.Complete complete -> withTable(report, complete.delivered());
            case ExtractOutcome.Incomplete incomplete -> withTable(report, incomplete.delivered());
            case ExtractOutcome.NoTable _ -> report.withRows(Stream::empty);
        };
    }

    private static JobReport withTable(JobReport report, DeliveredTable delivered) {
        var table = delivered.table();
        var rules = report.json().putObject("rules");
        delivered.rules().stated().forEach(rules.putArray("stated")::add);
        delivered.rules().found().forEach(rules.putArray("found")::add);
        var paths = report.json().putObject("paths");
        table.fields()
                .stream()
                .filter(table.paths()::containsKey)
                .forEach(field -> paths.put(field, table.paths().get(field)));
        return report
                .withRows(
                        () -> IntStream.range(0, table.rows().size()).mapToObj(at -> row(table, at, delivered.runs())));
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
