package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.documents.sheet.CellValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A row of a CSV file or of a sheet.
 *
 * @param line the row's number in the file, from 1
 * @param values the values of a workbook's cells that are not texts, by their column
 */
record TableRow(int line, List<String> cells, Map<Integer, CellValue> values) {
    TableRow(int line, List<String> cells) {
        this(line, cells, Map.of());
    }

    /** Returns the row with only these columns. */
    TableRow only(List<Integer> columns) {
        var kept = new HashMap<Integer, CellValue>();
        for (int at = 0; at < columns.size(); at++) {
            var value = values.get(columns.get(at));
            if (value != null) {
                kept.put(at, value);
            }
        }
        return new TableRow(line, columns.stream().map(this::cell).toList(), kept);
    }

    String firstText() {
        return cells.stream().filter(cell -> !cell.isBlank()).findFirst().orElse("").strip();
    }

    /** Returns an empty text for a column beyond the row's end. */
    String cell(int column) {
        return column < cells.size() ? cells.get(column) : "";
    }

    /** The number of cells, without the empty ones at the end. */
    int width() {
        int width = cells.size();
        while (width > 0 && cells.get(width - 1).isEmpty()) {
            width--;
        }
        return width;
    }
}
