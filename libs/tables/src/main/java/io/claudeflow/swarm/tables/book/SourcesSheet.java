package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.tables.book.Draft.Content;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** If a sheet has too many notes, they become the cells of a further sheet, which has the same rows and columns. Pure. */
final class SourcesSheet {
    /** The time that LibreOffice takes to open a workbook grows with the square of its notes, and is minutes for 50,000. */
    static final int MAX_NOTES = 2_500;

    private SourcesSheet() {}

    static String tab(Draft draft, boolean first) {
        return first ? "Sources" : "Sources of " + draft.tab();
    }

    static boolean isNeeded(Draft draft) {
        return hasMoreThanTheLimit(draft, false);
    }

    private static boolean hasMoreThanTheLimit(Draft draft, boolean onlyMarked) {
        long notes = 0;
        for (int line = 0; line < draft.lines().size() && notes <= MAX_NOTES; line++) {
            notes += draft.cells()
                    .apply(line)
                    .stream()
                    .filter(cell -> !cell.note().isEmpty() && (!onlyMarked || needsItsNote(cell)))
                    .count();
        }
        return notes > MAX_NOTES;
    }

    private static boolean needsItsNote(Content cell) {
        return cell.mark() != Mark.NONE && cell.mark() != Mark.CONFIRMED;
    }

    /** @param deleted the IDs of the columns that a person has deleted from the draft's sheet. The sheet of sources lacks these columns too */
    static Draft of(Draft draft, String tab, Set<String> deleted) {
        var columns = draft.columns().stream().map(one -> deleted.contains(one.id()) ? one.asHidden() : one).toList();
        return changed(draft, tab, columns, false, cell -> cell.note().isEmpty()
                ? cell
                : new Content(Value.of(cell.note().replace('\n', ' ')), CellValue.GENERAL, cell.mark(), ""));
    }

    /** Only cells that are to check or corrected keep their notes. If these notes are still too many, they are removed as well. */
    static Draft withFewerNotes(Draft draft) {
        boolean none = hasMoreThanTheLimit(draft, true);
        return changed(draft, draft.tab(), draft.columns(), true,
                cell -> !none && needsItsNote(cell) ? cell : new Content(cell.value(), cell.format(), cell.mark(), ""));
    }

    private static Draft changed(Draft draft, String tab, List<Column> columns, boolean takesEdits,
            UnaryOperator<Content> change) {
        return new Draft(tab, columns, draft.lines(),
                line -> draft.cells().apply(line).stream().map(change).toList(), takesEdits, draft.itemsAreRows());
    }
}
