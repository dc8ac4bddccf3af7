package io.claudeflow.swarm.tables.table;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names the rows of a table that may be no data. They stay items, because a wrong guess would lose a row. */
final class DoubtfulRows {
    private static final int MAX_NAMED = 3;
    private static final int MAX_VALUE_CHARS = 40;
    private static final Pattern RULE = Pattern.compile("(?=[-=:+| ]*(--|==|:-|-:))[-=:+| ]{3,}");

    private DoubtfulRows() {}

    /** @param isBeginning false if further rows are between the header and these */
    static List<String> notices(TextColumns table, boolean isBeginning) {
        var rows = table.data();
        return Stream.of(
                named(rows.stream().limit(1).filter(first -> isBeginning && !isMarkup(first) && hasUnits(first, rows)),
                        "a row of units or a part of the header"),
                named(rows.stream().filter(DoubtfulRows::isMarkup), "a rule or a Markdown fence"),
                named(rows.stream().filter(row -> row.cells().equals(table.header().cells())), "a repeated header"),
                named(rows.stream().filter(row -> TableBounds.TOTAL.matcher(row.firstText()).matches()),
                        "a row of totals"))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> named(Stream<TableRow> rows, String kind) {
        return rows.limit(MAX_NAMED)
                .map(row -> "line " + row.line() + " begins with '" + row.firstText()
                        + "', and is an item too; remove it if it is " + kind)
                .toList();
    }

    private static boolean isMarkup(TableRow row) {
        var text = String.join(" ", row.cells()).strip();
        return RULE.matcher(text).matches() || MarkdownFence.LINE.matcher(text).matches();
    }

    /** Whether the first row has no number or date, and has a text above a column of those. */
    private static boolean hasUnits(TableRow first, List<TableRow> rows) {
        return IntStream.range(0, first.width()).noneMatch(column -> isValue(first, column))
                && IntStream.range(0, first.width())
                        .anyMatch(column -> isFilled(first, column) && hasMostlyValues(rows, column));
    }

    private static boolean hasMostlyValues(List<TableRow> rows, int column) {
        var filled = rows.stream().skip(1).limit(TextColumns.SAMPLE_ROWS).filter(row -> isFilled(row, column)).toList();
        return 2 * filled.stream().filter(row -> isValue(row, column)).count() > filled.size();
    }

    private static boolean isFilled(TableRow row, int column) {
        return !Numbers.missing(row.cell(column).strip());
    }

    private static boolean isValue(TableRow row, int column) {
        var cell = row.cell(column).strip();
        return row.values().containsKey(column)
                || cell.length() <= MAX_VALUE_CHARS && (Numbers.isNumber(cell) || Dates.isDate(cell));
    }
}
