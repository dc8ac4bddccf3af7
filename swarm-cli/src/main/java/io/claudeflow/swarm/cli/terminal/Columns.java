package io.claudeflow.swarm.cli.terminal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Aligns cells in columns like kubectl: three blanks between columns, none at the end. Widths only grow, so that later rows line up with
 * earlier ones as long as possible.
 */
public final class Columns {
    private static final String GAP = "   ";
    /** No column is cut below this width. */
    private static final int NARROWEST = 9;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}]+");

    private final List<Integer> widths = new ArrayList<>();
    private final boolean colour;

    public Columns(boolean colour) {
        this.colour = colour;
    }

    /** Prints a whole table. */
    public static void print(Terminal terminal, List<List<String>> rows) {
        var columns = new Columns(terminal.colour());
        columns.fit(rows);
        rows.forEach(row -> terminal.line(columns.row(row)));
    }

    /** Prints a whole table whose first row is a header, which is not coloured. */
    public static void printWithHeader(Terminal terminal, List<List<String>> rows) {
        var columns = new Columns(terminal.colour());
        columns.fit(rows);
        terminal.line(columns.header(rows.getFirst()));
        rows.stream().skip(1).forEach(row -> terminal.line(columns.row(row)));
    }

    /**
     * Prints a table of users' texts that fits the terminal, or 80 columns in a pipe. The widest columns are cut first.
     *
     * @param whole nothing is cut
     */
    public static void printFitting(Terminal terminal, List<List<String>> rows, boolean whole) {
        fitting(terminal, rows, whole).forEach(terminal::line);
    }

    /** The lines that {@link #printFitting} prints. */
    public static List<String> fitting(Terminal terminal, List<List<String>> rows, boolean whole) {
        var plain = rows.stream()
                .map(row -> row.stream().map(cell -> UNPRINTABLE.matcher(cell.strip()).replaceAll(" ")).toList())
                .toList();
        var columns = new Columns(terminal.colour());
        columns.fit(plain);
        var widths = columns.widths;
        int room = terminal.columns() - GAP.length() * (widths.size() - 1);
        if (!whole) {
            widths.replaceAll(width -> Math.min(width, terminal.columns()));
            while (widths.stream().mapToInt(width -> width).sum() > room && Collections.max(widths) > NARROWEST) {
                int widest = widths.indexOf(Collections.max(widths));
                widths.set(widest, widths.get(widest) - 1);
            }
        }
        return plain.stream()
                .map(row -> columns.row(IntStream.range(0, row.size())
                        .mapToObj(at -> cut(row.get(at), widths.get(at), at < row.size() - 1))
                        .toList()))
                .toList();
    }

    /** @param middle for names, which often differ only at their end */
    private static String cut(String cell, int width, boolean middle) {
        if (cell.length() <= width) {
            return cell;
        }
        int tail = middle ? width / 2 : 0;
        return cell.substring(0, width - 1 - tail) + "…" + cell.substring(cell.length() - tail);
    }

    /** Widens the columns for these rows. */
    public void fit(List<List<String>> rows) {
        for (var row : rows) {
            for (int i = 0; i < row.size(); i++) {
                if (i == widths.size()) {
                    widths.add(0);
                }
                widths.set(i, Math.max(widths.get(i), row.get(i).length()));
            }
        }
    }

    /** Position at which the column with that index begins. */
    public int width(int before) {
        return widths.stream().limit(before).mapToInt(width -> width + GAP.length()).sum();
    }

    /** One row as a line; status words in cells are coloured. */
    public String row(List<String> cells) {
        return line(cells, colour);
    }

    /** The header as a line. */
    public String header(List<String> cells) {
        return line(cells, false);
    }

    private String line(List<String> cells, boolean coloured) {
        var line = new StringBuilder();
        int last = cells.size() - 1;
        for (int i = 0; i <= last; i++) {
            var cell = cells.get(i);
            line.append(Paint.ofWord(cell).on(cell, coloured));
            if (i < last) {
                line.repeat(' ', Math.max(0, widths.get(i) - cell.length())).append(GAP);
            }
        }
        return coloured ? line.toString() : line.toString().stripTrailing();
    }
}
