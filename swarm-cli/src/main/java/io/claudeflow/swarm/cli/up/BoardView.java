package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Paint;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.localswarm.board.BoardRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows the board: on a terminal it is redrawn in place until there is other output, elsewhere each change is printed as a line. One
 * thread.
 */
final class BoardView {
    /** Lines kept free below the board. */
    private static final int MARGIN = 3;

    private final Terminal terminal;
    private final Map<String, BoardRow> told = new HashMap<>();

    BoardView(Terminal terminal) {
        this.terminal = terminal;
    }

    /**
     * Shows the rows.
     *
     * @param elapsed time since the start
     */
    void show(List<BoardRow> rows, Duration elapsed) {
        if (terminal.interactive()) {
            draw(rows, elapsed);
        } else {
            tell(rows, elapsed);
        }
    }

    private void draw(List<BoardRow> rows, Duration elapsed) {
        terminal.measure();
        terminal.show(table(rows, elapsed, terminal.rows() - MARGIN, terminal.columns(), terminal.colour()));
    }

    /** Formats the board as lines that fit the terminal. */
    static List<String> table(List<BoardRow> rows, Duration elapsed, int height, int width, boolean colour) {
        int room = Math.max(1, height - 2);
        var shown = rows.size() <= room ? rows : rows.subList(0, room - 1);
        var cells = new ArrayList<List<String>>();
        cells.add(List.of("KIND", "NAME", "STATE", ""));
        shown.forEach(row -> cells.add(List.of(row.kind(), row.name(), row.state(), row.detail())));
        var columns = new Columns(colour);
        columns.fit(cells);
        int before = columns.width(3);
        var lines = new ArrayList<String>();
        // The elapsed time goes into the header above the details, which are cut to the same width.
        lines.add(columns.header(cells.getFirst())
                + " ".repeat(Math.max(1, before - columns.header(cells.getFirst()).length()))
                + Paint.FAINT.on(cut(seconds(elapsed), width - before - 1), colour));
        cells.stream()
                .skip(1)
                .forEach(row -> lines.add(columns.row(List.of(row.get(0), row.get(1), row.get(2),
                        cut(row.get(3), width - before - 1)))));
        if (shown.size() < rows.size()) {
            lines.add("… and " + (rows.size() - shown.size()) + " more");
        }
        return lines;
    }

    private static String cut(String text, int width) {
        var line = text.replace('\n', ' ');
        return line.length() <= width ? line : width < 2 ? "" : line.substring(0, width - 1) + "…";
    }

    private void tell(List<BoardRow> rows, Duration elapsed) {
        for (var row : rows) {
            var key = row.kind() + " " + row.name();
            if (!row.equals(told.put(key, row))) {
                terminal.line(String.format("%7s  %s  %s%s", seconds(elapsed), key, row.state(),
                        row.detail().isEmpty() ? "" : "  " + row.detail().replace('\n', ' ')));
            }
        }
        told.keySet().removeIf(key -> {
            boolean gone = rows.stream().noneMatch(row -> key.equals(row.kind() + " " + row.name()));
            if (gone) {
                terminal.line(String.format("%7s  %s  gone", seconds(elapsed), key));
            }
            return gone;
        });
    }

    private static String seconds(Duration elapsed) {
        return String.format(java.util.Locale.ROOT, "%.1f s", elapsed.toMillis() / 1_000.0);
    }
}
