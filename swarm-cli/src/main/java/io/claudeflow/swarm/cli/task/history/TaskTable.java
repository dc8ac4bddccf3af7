package io.claudeflow.swarm.cli.task.history;

import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Paint;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.Line;
import io.claudeflow.swarm.jobs.history.JobSummary;
import io.claudeflow.swarm.jobs.history.TaskRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Prints tasks as a table. In a pipe, and with {@code wide}, each task has one line, whose columns scripts rely on; a job says everything in its
 * MESSAGE. On a terminal, a job has further lines below its row, because one line has no room for it.
 *
 * @param selection returns the options with which a command reaches a namespace
 * @param wide with the UIDs, and nothing is cut
 */
public record TaskTable(Terminal terminal, UnaryOperator<String> selection, Instant now, boolean wide) {
    private static final String INDENT = "  ";
    /** Stands in for the message of a job while the columns are fitted, so that it is not cut. */
    private static final String UNCUT = "*";
    /** Below this width, the verdict of a job needs the room of the column TOOK. */
    private static final int ROOM_FOR_TOOK = 100;

    public void print(List<TaskRow> tasks) {
        boolean folds = terminal.interactive() && !wide && tasks.stream().anyMatch(task -> task.job() != null);
        var header = header(tasks, folds);
        var rows = new ArrayList<>(List.of(header));
        tasks.forEach(task -> rows.add(header.stream().map(column -> cell(task, column, folds)).toList()));
        var lines = Columns.fitting(terminal, rows, wide);
        terminal.line(lines.getFirst());
        for (int at = 0; at < tasks.size(); at++) {
            var task = tasks.get(at);
            var job = task.job();
            var line = lines.get(at + 1);
            if (job == null) {
                terminal.line(line);
            } else if (folds) {
                printFolded(line, task, job);
            } else {
                var detail = detail(task, job);
                terminal.line(line.substring(0, line.length() - UNCUT.length()) + job.outcome().verdict()
                // Prices that the user has set have no currency.
                        + (job.cost().matches("[0-9.]+") ? "; cost " : "; ") + job.cost() + "; " + job.subject()
                        + (detail.isEmpty() ? "" : "; " + detail));
            }
        }
    }

    private List<String> header(List<TaskRow> tasks, boolean folds) {
        if (wide) {
            return List.of("NAME", "PHASE", "FROM", "AGO", "TOOK", "UID", "BY", "MESSAGE");
        }
        var header = new ArrayList<>(List.of("NAME", "PHASE", "FROM", "AGO", "TOOK", "MESSAGE"));
        // Names say nothing to a person who has the swarm alone.
        if (tasks.stream().map(TaskRow::submittedBy).filter(name -> !name.isEmpty()).distinct().count() > 1) {
            header.remove("FROM");
            header.add(header.size() - 1, "BY");
        }
        if (folds) {
            header.add(header.size() - 1, "COST");
            header.removeIf(column -> column.equals("TOOK") && terminal.columns() < ROOM_FOR_TOOK
                    || column.equals("FROM") && tasks.stream().map(TaskRow::from).distinct().count() == 1);
        }
        return header;
    }

    private String cell(TaskRow task, String column, boolean folds) {
        var job = task.job();
        return switch (column) {
            case "NAME" -> task.name();
            case "PHASE" -> task.phase();
            case "FROM" -> task.from();
            case "AGO" -> Age.of(Duration.between(task.time(), now));
            case "TOOK" -> task.duration();
            case "UID" -> task.uid();
            case "BY" -> task.submittedBy();
            case "COST" -> job == null ? "" : job.cost().replace("about ", "~").replace("at least ", ">");
            default -> job != null
                    ? folds ? job.outcome().verdict() : UNCUT
                    : task.message().equalsIgnoreCase(task.phase()) ? "" : task.message();
        };
    }

    private void printFolded(String row, TaskRow task, JobSummary job) {
        terminal.line(row);
        int room = terminal.columns() - INDENT.length();
        var place = Line.tail(job.place(), Math.max(room / 2, room - Line.cells(job.work()) - ": ".length()));
        printBelow(Line.head(place + (job.work().isEmpty() ? "" : ": " + job.work()), room), Paint.PLAIN);
        if (!row.endsWith(job.outcome().verdict())) {
            printBelow(job.outcome().verdict(), Paint.PLAIN);
        }
        var detail = detail(task, job);
        if (job.outcome().interrupted()) {
            // A command that is cut cannot be copied.
            printBelow(detail, Paint.BUSY);
        } else if (!detail.isEmpty()) {
            printBelow(Line.head(detail, room), Paint.FAINT);
        }
    }

    private void printBelow(String line, Paint paint) {
        terminal.line(INDENT + paint.on(line, terminal.colour()));
    }

    private String detail(TaskRow task, JobSummary job) {
        return job.outcome().interrupted()
                ? "to go on, repeat its command, or: swarm task wait "
                        + task.name().substring(task.name().indexOf('/') + 1) + selection.apply(task.namespace())
                : job.outcome().detail();
    }
}
