package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.tables.book.Written.State;
import io.claudeflow.swarm.tables.book.Written.Typed;
import io.claudeflow.swarm.tables.xlsx.Grid;
import io.claudeflow.swarm.tables.xlsx.NotUpdatableException;
import io.claudeflow.swarm.tables.xlsx.Row;
import io.claudeflow.swarm.tables.xlsx.Value;
import io.claudeflow.swarm.tables.xlsx.XlsxFile;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A sheet as people have left it, with the present positions of the rows and columns that the swarm has written. */
final class FoundSheet {
    private static final Set<String> CONFIRMATIONS = Set.of("x", "y", "yes", "ok", "true", "1", "✓", "✔", "×");

    private final Written.Sheet written;
    private final Grid grid;
    private final int header;
    private final int[] columnPlaces;
    private final BitSet ownPlaces = new BitSet();
    private final int[] rowPlaces;
    private final int confirmation;

    FoundSheet(Written.Sheet written, Grid grid, int header) {
        this.written = written;
        this.grid = grid;
        this.header = header;
        columnPlaces = new ColumnPlaces(written, grid, header).find();
        IntStream.of(columnPlaces).filter(place -> place >= 0).forEach(ownPlaces::set);
        rowPlaces = new int[written.rows().size()];
        Arrays.fill(rowPlaces, -1);
        new RowPlaces(written, grid, header, columnPlaces).find().forEach((row, at) -> rowPlaces[at] = row);
        var column = Column.indexes(written.columns()).get(Column.Role.CONFIRMATION.name());
        confirmation = column == null ? -1 : columnPlaces[column];
    }

    /**
     * Returns nothing if a person has deleted the sheet. A renamed sheet is recognized by the heading of its key column, and a copy of the sheet is not
     * mistaken for the original.
     */
    static Optional<FoundSheet> in(XlsxFile file, Written.Sheet written) {
        var key = Value.of(OwnParts.KEY_HEADING + written.tab());
        return file.sheets()
                .stream()
                .sorted(Comparator.comparing(name -> !name.equals(written.name())))
                .filter(name -> file.peek(name, ColumnPlaces.MAX_TITLE_ROWS)
                        .rows()
                        .values()
                        .stream()
                        .anyMatch(row -> IntStream.range(0, row.width()).anyMatch(at -> row.value(at).sameAs(key))))
                .findFirst()
                .or(() -> file.sheets().stream().filter(written.name()::equals).findFirst())
                .map(file::sheet)
                .map(grid -> new FoundSheet(written, grid, ColumnPlaces.header(written, grid)
                        .orElseThrow(() -> new NotUpdatableException(
                                "its sheet " + grid.name() + " has lost its headings"))));
    }

    static FoundSheet added(XlsxFile file, Draft draft) {
        var grid = file.addSheet(draft.tab(), false);
        grid.addFilter();
        return new FoundSheet(new Written.Sheet(draft.tab(), grid.name(), draft.takesEdits(), List.of(), Set.of(),
                List.of(), List.of(), List.of()), grid, 0);
    }

    Written.Sheet written() {
        return written;
    }

    Grid grid() {
        return grid;
    }

    int header() {
        return header;
    }

    /** Returns the position of a recorded column in the sheet, or -1 if the sheet lacks the column. */
    int columnPlace(int column) {
        return column < columnPlaces.length ? columnPlaces[column] : -1;
    }

    /** Whether a person has deleted a column with values, now or before an earlier update. */
    boolean hasLostColumn() {
        return IntStream.range(0, columnPlaces.length)
                .filter(column -> columnPlaces[column] < 0)
                .mapToObj(written.columns()::get)
                .anyMatch(column -> column.hasValues() && !column.hidden());
    }

    /** Empties the columns with these IDs, which count as deleted from then on. */
    void erase(Set<String> ids) {
        for (int column = 0; column < columnPlaces.length; column++) {
            int place = columnPlaces[column];
            if (place >= 0 && ids.contains(written.columns().get(column).id())) {
                grid.rows().tailMap(header).values().forEach(row -> grid.set(row, place, Value.EMPTY));
                columnPlaces[column] = -1;
                ownPlaces.clear(place);
            }
        }
    }

    /** Returns the position of a recorded row in the sheet, or -1 if the sheet lacks the row. */
    int rowPlace(int at) {
        return rowPlaces[at];
    }

    /** Whether a person has deleted all of the swarm's rows. The update then writes all rows anew. */
    boolean isEmptied() {
        return IntStream.of(rowPlaces).allMatch(row -> row < 0);
    }

    private Row cells(int at) {
        return grid.row(rowPlaces[at]);
    }

    /** Returns the name or the number of a row's item, as the sheet shows it. */
    String item(int at) {
        return IntStream.range(0, columnPlaces.length)
                .filter(column -> written.columns().get(column).field().equals("item") && columnPlaces[column] >= 0)
                .mapToObj(column -> cells(at).value(columnPlaces[column]).text())
                .findFirst()
                .orElse(grid.name() + ", row " + (rowPlaces[at] + 1));
    }

    /** What a person has typed into the column for confirmations. A formula confirms nothing. */
    String confirmation(int at) {
        return cells(at).hasFormula(confirmation) ? "" : cells(at).value(confirmation).normal().text();
    }

    boolean isConfirmed(int at) {
        return CONFIRMATIONS.contains(confirmation(at).toLowerCase(Locale.ROOT));
    }

    /** Whether a person has removed the x of a confirmation that the swarm has stored. Deleting its row or its column does not count. */
    boolean isWithdrawn(int at) {
        return written.rows().get(at).confirmed() && rowPlaces[at] >= 0 && confirmation >= 0 && !isConfirmed(at);
    }

    /** Returns the value of a cell if a person has typed it, and otherwise null. */
    @Nullable
    Typed typed(int at, int column) {
        int place = columnPlace(column);
        if (place < 0 || !written.columns().get(column).isData()) {
            return null;
        }
        var row = written.rows().get(at);
        var cells = cells(at);
        var value = cells.value(place);
        var known = row.typed().get(column);
        boolean isFormula = cells.hasFormula(place);
        // An update removes the results of formulas.
        if (known != null && (known.value().matches(value) || isFormula && value.isEmpty())) {
            return known.state() == State.OUTDATED && isConfirmed(at)
                    ? new Typed(known.value(), State.UNSTORED)
                    : known;
        }
        var before = written.removed().contains(written.columns().get(column).id()) ? Digest.EMPTY : row.value(column);
        return isFormula || !before.matches(value) || known != null && known.state() == State.STORED
                ? new Typed(Digest.of(value), State.UNSTORED)
                : null;
    }

    /** Whether nobody has changed, confirmed or added a value in the row. Such a row may be reused for another element of the list. */
    boolean isUntouched(int at) {
        return IntStream.range(0, columnPlaces.length).allMatch(column -> typed(at, column) == null)
                && confirmation(at).isEmpty() && !hasAddedValues(at);
    }

    /** Whether a person has typed a value into a row, outside the swarm's columns. */
    boolean hasAddedValues(int at) {
        var cells = cells(at);
        return IntStream.range(0, cells.width())
                .filter(place -> !cells.value(place).isEmpty() && !cells.hasFormula(place))
                .anyMatch(place -> !ownPlaces.get(place));
    }
}
