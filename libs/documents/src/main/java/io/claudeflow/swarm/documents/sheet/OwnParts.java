package io.claudeflow.swarm.documents.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What the swarm adds to a workbook in order to update it later. It is no content, so a reader leaves it out. */
public final class OwnParts {
    public static final String RECORD_SHEET = "swarm record";
    /** The name of each sheet with sources begins like this. */
    public static final String SOURCES_SHEET = "Sources";
    /** The name of the sheet follows. */
    public static final String KEY_HEADING = "swarm key of ";
    public static final String CONFIRMATION_HEADING = "confirmed";
    public static final String CONFIRMATION_NOTE = "Type x into this column to confirm that the values of a row are right.";
    /** Follows a heading that another column has already. */
    public static final String SUFFIX = " (swarm)";

    private OwnParts() {}

    /** Empties the column of the keys, and that of the confirmations unless a person has used it. */
    static List<Sheet.Row> without(List<Sheet.Row> rows) {
        for (var header : rows) {
            var cells = header.cells();
            int key = IntStream.range(0, cells.size())
                    .filter(at -> cells.get(at).startsWith(KEY_HEADING))
                    .findFirst()
                    .orElse(-1);
            if (key >= 0) {
                int confirmations = Math.max(cells.lastIndexOf(CONFIRMATION_HEADING),
                        cells.lastIndexOf(CONFIRMATION_HEADING + SUFFIX));
                boolean unused = confirmations >= 0 && rows.stream()
                        .filter(row -> row.number() > header.number())
                        .allMatch(row -> row.cell(confirmations).isEmpty());
                return rows.stream()
                        .map(row -> row.number() < header.number()
                                ? row
                                : emptied(row, unused ? List.of(key, confirmations) : List.of(key)))
                        .filter(row -> !row.cells().isEmpty())
                        .toList();
            }
        }
        return rows;
    }

    private static Sheet.Row emptied(Sheet.Row row, List<Integer> columns) {
        var cells = new ArrayList<>(row.cells());
        columns.stream().filter(column -> column < cells.size()).forEach(column -> cells.set(column, ""));
        while (!cells.isEmpty() && cells.getLast().isEmpty()) {
            cells.removeLast();
        }
        return new Sheet.Row(row.number(), cells, row.values(), row.hidden());
    }
}
