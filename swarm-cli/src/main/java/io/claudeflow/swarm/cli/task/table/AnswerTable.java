package io.claudeflow.swarm.cli.task.table;

import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.jobs.table.results.TableRecipient;
import io.claudeflow.swarm.tables.table.CsvWriter;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Prints a table of answers on standard output. A pipe or a file gets CSV.
 *
 * @param aligned whether a screen gets aligned columns instead of CSV
 */
public record AnswerTable(Terminal terminal, boolean aligned) implements TableRecipient {
    private static final Set<String> REMARKS = Set.of("error", "warning");
    private static final int MAX_REMARKS = 10;

    @Override
    public boolean take(OutputTable table, String task) {
        if (aligned && terminal.interactive()) {
            printAligned(table, task);
        } else {
            CsvWriter.lines(table).forEach(terminal::line);
        }
        return terminal.redirected();
    }

    /** Errors and warnings are sentences, so they follow the table instead of taking its room. */
    private void printAligned(OutputTable table, String task) {
        var shown = IntStream.range(0, table.headings().size())
                .filter(at -> !isRemark(table, at)
                        && !(table.inputColumns() == 0 && table.headings().get(at).equals("phase")))
                .boxed()
                .toList();
        var rows = new ArrayList<List<String>>();
        rows.add(shown.stream().map(table.headings()::get).toList());
        table.rows().forEach(row -> rows.add(shown.stream().map(at -> row.get(at).text()).toList()));
        terminal.line("");
        Columns.printFitting(terminal, rows, false);
        terminal.line("");
        var remarks = remarks(table);
        remarks.stream().limit(MAX_REMARKS).forEach(terminal::say);
        var whole = new Columns(false);
        whole.fit(rows);
        if (remarks.size() > MAX_REMARKS
                || rows.stream().anyMatch(row -> whole.row(row).length() > terminal.columns())) {
            terminal.say("This view is shortened. For everything: swarm task items " + task + " --output table.xlsx");
        }
    }

    private static boolean isRemark(OutputTable table, int column) {
        return column >= table.inputColumns() && REMARKS.contains(table.headings().get(column));
    }

    private static List<String> remarks(OutputTable table) {
        var remarks = new ArrayList<String>();
        for (int row = 0; row < table.rows().size(); row++) {
            var item = (table.inputColumns() > 0 ? "item " : "") + table.origins().get(row).item();
            var cells = table.rows().get(row);
            IntStream.range(0, cells.size())
                    .filter(at -> isRemark(table, at) && !cells.get(at).text().isEmpty())
                    .forEach(at -> remarks
                            .add((item + ": " + cells.get(at).text()).replaceAll("[\\p{Cc}\\p{Cf}]", " ")));
        }
        return remarks.stream().distinct().toList();
    }
}
