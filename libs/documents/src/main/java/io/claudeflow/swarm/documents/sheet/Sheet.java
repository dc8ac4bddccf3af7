package io.claudeflow.swarm.documents.sheet;

import java.util.List;
import java.util.Map;

/**
 * The content of one sheet.
 *
 * @param rows without the empty ones. A cell that is merged over several rows is repeated in each
 * @param notes its comments and text boxes
 * @param formulaWarnings name the formulas that have not been calculated
 * @param hiddenColumns those that have cells, counted from 0
 * @param showsFormulas whether cells have their formulas in place of results
 * @param truncated whether it has more than the reader has asked for
 */
public record Sheet(List<Row> rows, List<String> notes, List<String> formulaWarnings, List<WideCell> wideCells,
        List<Integer> hiddenColumns, boolean showsFormulas, boolean truncated) {
    /** A cell that is merged over several columns, which count from 0. */
    public record WideCell(int rowNumber, int firstColumn, int lastColumn) {}

    /**
     * @param number as Excel shows it, from 1
     * @param values those of the cells that are no texts, by their column; empty unless the reader has asked for them
     */
    public record Row(int number, List<String> cells, Map<Integer, CellValue> values, boolean hidden) {
        /** Returns an empty text for a column beyond the row's end. */
        public String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }
    }
}
