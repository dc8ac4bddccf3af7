package io.claudeflow.swarm.tables.table;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The rows of a table whose cells may be any text, divided into the titles, the header and the data. */
record TextColumns(List<TableRow> titles, TableRow header, List<TableRow> data, char separator) {
    /** The separator and the header are chosen by this many rows. */
    static final int SAMPLE_ROWS = 200;

    /** Finds the header among the first rows of a CSV file. Throws IllegalArgumentException. */
    static TextColumns of(List<TableRow> rows, char separator) {
        InputTable.require(!rows.isEmpty(), "it is empty");
        int header = header(rows.subList(0, Math.min(rows.size(), SAMPLE_ROWS)));
        return new TextColumns(rows.subList(0, header), rows.get(header), rows.subList(header + 1, rows.size()),
                separator);
    }

    /** Returns the rows with the most frequent number of cells. */
    static List<TableRow> regular(List<TableRow> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.cells().size()))
                .values()
                .stream()
                .max(Comparator.<List<TableRow>>comparingInt(List::size)
                        .thenComparingInt(same -> same.getFirst().cells().size()))
                .orElse(List.of());
    }

    /** Returns the index of the header. A title fills at most half of the columns. */
    static int header(List<TableRow> rows) {
        int width = regular(rows).stream().mapToInt(TableRow::width).max().orElse(0);
        return IntStream.range(0, rows.size()).filter(at -> 2 * rows.get(at).width() > width).findFirst().orElse(0);
    }
}
