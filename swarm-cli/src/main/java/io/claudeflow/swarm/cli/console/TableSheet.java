package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.ValueSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One sheet of a table as the console shows it. It has no side effects.
 *
 * @param columns the positions of those that are not hidden. Its methods count only these
 */
record TableSheet(ItemResults results, String name, OutputTable table, List<Integer> columns) {
    /** An unknown name gives the first sheet. */
    static TableSheet of(ItemResults results, OutputTable whole, String name) {
        var tab = whole.sheets()
                .stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElse(whole.sheets().getFirst());
        var fields = tab.table().fields();
        // A workbook has the fields of objects after the errors. The page shows an item's warnings below its row.
        int error = fields.indexOf("error");
        return new TableSheet(results, tab.name(), tab.table(), IntStream.range(0, fields.size())
                .filter(at -> !tab.hidden().contains(fields.get(at)))
                .filter(at -> at < tab.table().inputColumns() || !fields.get(at).equals("warning")
                        || tab.table().paths().containsKey("warning"))
                .boxed()
                .sorted(Comparator.comparing(at -> at == error && at >= tab.table().inputColumns()))
                .toList());
    }

    List<String> headings() {
        return columns.stream().map(table.headings()::get).toList();
    }

    List<Cell> cells(int row) {
        return columns.stream().map(table.rows().get(row)::get).toList();
    }

    JsonNode run(int row) {
        return results.runs().get(table.origin(row).run());
    }

    private Cell cell(int row, int column) {
        return table.rows().get(row).get(columns.get(column));
    }

    private String path(int column) {
        return table.paths().getOrDefault(table.fields().get(columns.get(column)), "");
    }

    /** The JSON pointer of a cell's value. Empty: the cell is no field of an answer, and cannot be corrected. */
    Optional<String> pointer(int row, int column) {
        return path(column).isEmpty() || table.origin(row).failed()
                ? Optional.empty()
                : table.origin(row).pointerOf(path(column));
    }

    private IntStream values(int row) {
        return IntStream.range(0, columns.size()).filter(column -> pointer(row, column).isPresent());
    }

    /** Whether a person stands for all values of the row, and has not simply corrected each of them. */
    boolean isConfirmed(int row) {
        var cells = values(row).mapToObj(column -> cell(row, column)).toList();
        return cells.stream()
                .flatMap(cell -> cell.sources().stream())
                .anyMatch(source -> source.confirmed() && !source.facts().has("was"))
                && cells.stream()
                        .allMatch(cell -> cell.sources().isEmpty()
                                ? cell.text().matches("|\\[]|\\{}")
                                : cell.sources().stream().allMatch(ValueSource::confirmed));
    }
}
