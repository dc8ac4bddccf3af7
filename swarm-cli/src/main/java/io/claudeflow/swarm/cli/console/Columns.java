package io.claudeflow.swarm.cli.console;

import java.util.ArrayList;
import java.util.List;

/**
 * Aligns cells in columns like kubectl: three blanks between columns, none at the end. Widths only grow, so that later rows line up with
 * earlier ones as long as possible.
 */
public final class Columns {
    private static final String GAP = "   ";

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
