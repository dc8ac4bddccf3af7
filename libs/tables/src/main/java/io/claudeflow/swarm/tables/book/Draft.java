package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.util.List;
import java.util.function.IntFunction;

/**
 * What one run has for one sheet. The first sheet has a row for each item.
 *
 * @param tab is the same in each run, and the name of a new sheet
 * @param cells returns those of the row with that index, one for each column
 * @param takesEdits false: it only shows the notes of another sheet
 * @param itemsAreRows whether the items are the rows of an input table
 */
public record Draft(String tab, List<Column> columns, List<Line> lines, IntFunction<List<Content>> cells,
        boolean takesEdits, boolean itemsAreRows) {
    /** @param run is the same in all lines of an item, on all sheets */
    public record Line(int run, String item, Subject subject, boolean failed) {}

    /**
     * @param format Excel's code for a number
     * @param note empty: it has none
     */
    public record Content(Value value, String format, Mark mark, String note) {
        static final Content EMPTY = of("");

        static Content of(String text) {
            return new Content(Value.of(text), CellValue.GENERAL, Mark.NONE, "");
        }
    }
}
