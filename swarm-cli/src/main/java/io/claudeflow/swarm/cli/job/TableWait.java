package io.claudeflow.swarm.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.client.target.KubeTarget;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.jobs.run.JobReport;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Waits for the tasks of {@code swarm extract}, prints their table, and makes its report. Blocks. */
public final class TableWait {
    /** A task that has ended, and whose table has been printed or written. */
    public record Ended(KubeTarget target, NamedTask task, TaskStatus status, int exitCode,
            TaskOutput.PrintedTable table) {}

    private TableWait() {}

    /** Creates the task, and waits until it has ended. Throws {@link TaskWait#NOT_ENDED} when the timeout is over. */
    static Ended run(CommandContext context, JobRunner runner, Submission submission, @Nullable Duration timeout)
            throws InterruptedException {
        var submitted = runner.submit(submission);
        return follow(context, runner, submitted.task().name(), submitted.sample(),
                submission.request().items().outputFile(context), timeout);
    }

    /** Waits for a task that exists, or for the whole table if the task is one of its parts. */
    public static Ended follow(CommandContext context, JobRunner runner, String name, @Nullable Sample sample,
            @Nullable TableFile file, @Nullable Duration timeout) throws InterruptedException {
        var swarm = runner.connect(name);
        try (var api = swarm.api()) {
            var task = swarm.tasks().get(name);
            if (file != null && TablePart.of(task).isPresent()) {
                return TableJob.follow(context, swarm, task, file, timeout);
            }
            var printed = new TaskOutput(api, context.terminal(), sample, file)
                    .awaitJob(new NamedTask(name, task, swarm.cluster()), timeout, swarm.jobs());
            return new Ended(swarm.target(), new NamedTask(name, printed.task().resource(), swarm.cluster()),
                    printed.task().status(), printed.exitCode(), printed.table());
        }
    }

    /** The report of {@code swarm extract}, with the rows of the table that it has printed or written. */
    public static JobReport report(Ended ended, List<String> warnings) {
        var report = JobReport.of(ended.task(), ended.status(), ended.exitCode(), warnings);
        var table = ended.table().table();
        if (table == null) {
            return report.withRows(Stream::empty);
        }
        var paths = report.json().putObject("paths");
        table.fields()
                .stream()
                .filter(table.paths()::containsKey)
                .forEach(field -> paths.put(field, table.paths().get(field)));
        return report.withRows(
                () -> IntStream.range(0, table.rows().size()).mapToObj(at -> row(table, at, ended.table().runs())));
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
