package io.claudeflow.swarm.tables.table;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The table among the rows of a file, without the titles above it and the totals and notes below it.
 *
 * @param header the names of the columns; empty if there are none
 * @param footer the rows below the table that were left out
 */
record TableBounds(List<String> header, List<TableRow> data, List<TableRow> footer) {
    static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|summe|gesamt|average|mean):?");

    /** Throws IllegalArgumentException if no row has a number. */
    static TableBounds of(List<TableRow> rows) {
        int first = IntStream.range(0, rows.size())
                .filter(at -> begins(rows, at))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("it has no row with a number"));
        int end = rows.size();
        while (end > first + 1 && isFooter(rows.get(end - 1), rows.get(first))) {
            end--;
        }
        var above = first == 0 ? null : rows.get(first - 1);

        var header = above == null ? List.<String>of() : above.cells().subList(0, above.width());
        return new TableBounds(header,
                rows.subList(first, end)
                        .stream()
                        .filter(row -> above == null || !row.cells().equals(above.cells()))
                        .toList(),
                rows.subList(end, rows.size()));
    }

    /** A title can have a number or a date too, but it also has a text, and no values follow it. */
    private static boolean begins(List<TableRow> rows, int at) {
        var row = rows.get(at);
        return hasValue(row) && (row.cells().stream().noneMatch(TableBounds::isText) || at + 1 == rows.size()
                || hasValue(rows.get(at + 1)) && isText(row.cell(0)) == isText(rows.get(at + 1).cell(0)));
    }

    private static boolean isFooter(TableRow row, TableRow first) {
        return TOTAL.matcher(row.cell(0)).matches()
                || !hasValue(row) && isText(row.cell(0)) && row.width() <= Math.max(1, first.width() - 1);
    }

    private static boolean hasValue(TableRow row) {
        return row.cells().stream().anyMatch(cell -> Numbers.isNumber(cell) || Dates.isDate(cell));
    }

    private static boolean isText(String cell) {
        return !Numbers.missing(cell) && !Numbers.isNumber(cell) && !Dates.isDate(cell);
    }
}
