package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the separator and the header of a table whose cells may be any text. It changes no cell. */
record TextColumns(List<CsvRows.Row> titles, CsvRows.Row header, List<CsvRows.Row> data, char separator) {
    static final CsvFactory CSV = new CsvFactory();
    /** No text has this character, so each line is one cell. */
    private static final char NO_SEPARATOR = '\u0001';
    static final int SAMPLE_ROWS = 200;

    /** Reads a little more than {@code maxRows} at most, and leaves out empty rows. Throws IllegalArgumentException. */
    static TextColumns of(String text, int maxRows) {
        var stated = CsvRows.STATED.matcher(text);
        var rows = new ArrayList<CsvRows.Row>();
        char separator = stated.lookingAt() ? stated.group(1).charAt(0) : separator(text);
        read(stated.lookingAt() ? text.substring(stated.end()) : text, separator, maxRows + SAMPLE_ROWS + 1, rows);

        if (rows.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
        int header = header(rows.subList(0, Math.min(rows.size(), SAMPLE_ROWS)));
        return new TextColumns(rows.subList(0, header), rows.get(header), rows.subList(header + 1, rows.size()),
                separator);
    }

    private static void read(String text, char separator, int maxRows, List<CsvRows.Row> rows) {
        CsvRows.parse(CSV, text, separator, row -> {
            if (!row.cells().stream().allMatch(String::isBlank)) {
                rows.add(row);
            }
            return rows.size() < maxRows;
        });
    }

    /** The one that gives the most rows the same number of cells. */
    static char separator(String text) {
        char best = NO_SEPARATOR;
        int mostRows = 0;
        for (char candidate : "\t;,|".toCharArray()) {
            var rows = new ArrayList<CsvRows.Row>();
            try {
                read(text, candidate, SAMPLE_ROWS, rows);
            } catch (IllegalArgumentException e) {
                // The rows before the fault count. If this separator wins, the fault is reported when all rows are read.
            }
            var regular = regular(rows);
            if (regular.size() > mostRows && regular.getFirst().cells().size() > 1 && !areSentences(rows)) {
                best = candidate;
                mostRows = regular.size();
            }
        }
        return best;
    }

    /** One column of sentences or numbers with commas looks like a title above a table. */
    private static boolean areSentences(List<CsvRows.Row> rows) {
        return rows.getFirst().cells().size() == 1
                && String.join("\t", rows.get(header(rows)).cells()).matches("(?s)[^\t]*(\t |[0-9]\t[0-9]).*");
    }

    /** Those with the most frequent number of cells. */
    private static List<CsvRows.Row> regular(List<CsvRows.Row> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(row -> row.cells().size()))
                .values()
                .stream()
                .max(Comparator.<List<CsvRows.Row>>comparingInt(List::size)
                        .thenComparingInt(same -> same.getFirst().cells().size()))
                .orElse(List.of());
    }

    /** A title fills at most half of the columns. */
    static int header(List<CsvRows.Row> rows) {
        int width = regular(rows).stream().mapToInt(CsvRows.Row::width).max().orElse(0);
        return IntStream.range(0, rows.size()).filter(at -> 2 * rows.get(at).width() > width).findFirst().orElse(0);
    }
}
