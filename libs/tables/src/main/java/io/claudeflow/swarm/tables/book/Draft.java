package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The content that one run has for one sheet. The first sheet has a row for each item.
 *
 * @param tab identifies the sheet in each run, and is the name of a new sheet
 * @param cells returns the cells of the row with an index, one for each column
 * @param takesEdits false if the sheet only shows the notes of another sheet
 * @param itemsAreRows whether the items are the rows of an input table
 */
public record Draft(String tab, List<Column> columns, List<Line> lines, IntFunction<List<Content>> cells,
        boolean takesEdits, boolean itemsAreRows) {
    /** @param run identifies the item. It is the same in all lines of the item, on all sheets */
    public record Line(int run, String item, Subject subject, boolean failed) {}

    /**
     * @param format Excel's code for the format of a number
     * @param note empty if the cell has no note
     */
    public record Content(Value value, String format, Mark mark, String note) {
        static final Content EMPTY = of("");

        static Content of(String text) {
            return new Content(Value.of(text), CellValue.GENERAL, Mark.NONE, "");
        }
    }
}
