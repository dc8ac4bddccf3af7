package io.claudeflow.swarm.jobs.table.file;

import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.xlsx.Grid;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Decides whether a table fits a workbook, which is built in the heap. Pure. */
final class WorkbookSize {
    /** What a cell takes of the whole heap without its text, as measured with 100,000 rows. */
    private static final int CELL_BYTES = 350;
    private static final int BYTES_PER_CHAR = 3;
    /** Every table has at least four columns: the item, its phase, one value and the error. */
    private static final int FEWEST_COLUMNS = 4;
    private static final int SAMPLED_ROWS = 200;

    private WorkbookSize() {}

    /** Returns why no table of that many items fits. */
    static Optional<String> problem(long items, long heap) {
        return problem(items, items * FEWEST_COLUMNS * CELL_BYTES, heap);
    }

    /** Returns why this table does not fit. */
    static Optional<String> problem(OutputTable table, long heap) {
        // The sheets of nested answers are themselves in the heap.
        return problem(List.of(table), heap)
                .or(() -> problem(table.sheets().stream().map(OutputTable.Tab::table).toList(), heap));
    }

    private static Optional<String> problem(List<OutputTable> sheets, long heap) {
        long rows = 0;
        long bytes = 0;
        for (var sheet : sheets) {
            var own = sheet.rows();
            int step = Math.max(1, own.size() / SAMPLED_ROWS);
            for (int at = 0; at < own.size(); at += step) {
                // The notes of a large table are the cells of a second sheet.
                int copies = sheet.origin(at).lookup() == OutputTable.Lookup.NONE ? 1 : 2;
                for (var cell : own.get(at)) {
                    bytes += (long) step * (copies * CELL_BYTES + BYTES_PER_CHAR * cell.text().length());
                }
            }
            rows = Math.max(rows, own.size());
        }
        return problem(rows, bytes, heap);
    }

    private static Optional<String> problem(long rows, long bytes, long heap) {
        if (rows >= Grid.MAX_ROWS) {
            return Optional.of(String.format(Locale.ROOT, "the table has %,d rows, and a sheet of Excel takes %,d",
                    rows, Grid.MAX_ROWS - 1));
        }
        return bytes <= heap
                ? Optional.empty()
                : Optional.of(String.format(Locale.ROOT,
                        "a workbook of %,d rows needs a larger heap, as with SWARM_JAVA_OPTS=-Xmx%dg", rows,
                        (bytes >> 29) + 1));
    }
}
