package io.claudeflow.swarm.documents.sheet;

import java.util.List;
import java.util.Optional;

/**
 * The content of one sheet.
 *
 * @param rows without the empty ones. A cell that is merged over several rows is repeated in each
 * @param notes its comments and text boxes
 * @param uncomputed the cells, such as B2, that have a formula but no stored result
 * @param truncated whether it has more than the reader has asked for
 */
public record Sheet(List<Row> rows, List<String> notes, List<String> uncomputed, List<WideCell> wideCells,
        boolean truncated) {
    /** A cell that is merged over several columns, which count from 0. */
    public record WideCell(int rowNumber, int firstColumn, int lastColumn) {}

    /** @param number as Excel shows it, from 1 */
    public record Row(int number, List<String> cells, boolean hidden) {}

    /** Libraries write formulas without their results, which only a spreadsheet program computes. */
    public Optional<String> formulaWarning() {
        return uncomputed.stream()
                .findFirst()
                .map(first -> "the formula in " + first
                        + (uncomputed.size() > 1 ? " and " + (uncomputed.size() - 1) + " others have" : " has")
                        + " no stored result, and is read as empty; open the workbook in a spreadsheet program and save it");
    }
}
