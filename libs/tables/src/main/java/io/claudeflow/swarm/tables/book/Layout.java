package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.tables.xlsx.Grid;
import io.claudeflow.swarm.tables.xlsx.NotUpdatableException;
import io.claudeflow.swarm.tables.xlsx.Row;
import io.claudeflow.swarm.tables.xlsx.Styles;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The swarm's columns of one sheet during an update. Recorded columns keep their indexes, and new columns follow them. The place of a column is its
 * position in the sheet, or -1 if the sheet lacks the column.
 */
final class Layout {
    /** Leaves room for the button of the filter. */
    private static final int HEADING_PADDING = 2;
    private static final int MIN_COLUMN_CHARS = 8;
    private static final int MAX_COLUMN_CHARS = 60;
    private static final int MEASURED_ROWS = 100;

    private final Grid grid;
    private final Row headings;
    private final Styles styles;
    private final List<List<Draft.Content>> measured;
    private final List<Column> columns = new ArrayList<>();
    private final List<Integer> places = new ArrayList<>();
    private final List<Integer> sources = new ArrayList<>();
    private final Map<String, Integer> indexes = new HashMap<>();
    private final BitSet ownPlaces = new BitSet();
    private final List<String> otherHeadings;

    Layout(FoundSheet found, Draft draft, Styles styles) {
        this.styles = styles;
        grid = found.grid();
        headings = grid.row(found.header());
        measured = IntStream.range(0, Math.min(draft.lines().size(), MEASURED_ROWS)).mapToObj(draft.cells()).toList();
        for (var column : found.written().columns()) {
            int place = found.columnPlace(columns.size());
            append(place < 0 || column.role() == Column.Role.KEY ? column : column.headed(headings.value(place).text()),
                    place);
        }
        otherHeadings = IntStream.range(0, headings.width())
                .filter(place -> !isOwn(place) && !headings.value(place).isEmpty())
                .mapToObj(place -> ColumnPlaces.heading(headings, place))
                .toList();
        for (int source = 0; source < draft.columns().size(); source++) {
            addFromDraft(draft.columns().get(source), source);
        }
        if (draft.takesEdits()
                && draft.columns().stream().anyMatch(column -> column.isConfirmable() && !column.path().isEmpty())
                && draft.lines().stream().anyMatch(line -> !line.subject().content().isEmpty())) {
            ensure(Column.Role.CONFIRMATION, OwnParts.CONFIRMATION_HEADING);
        }
        ensure(Column.Role.KEY, OwnParts.KEY_HEADING + draft.tab());
        addToSheet(indexOf(Column.Role.KEY));
        grid.set(headings, place(indexOf(Column.Role.KEY)), Value.of(OwnParts.KEY_HEADING + draft.tab()));
        // The column for warnings is written into the sheet only when the first row has a warning.
        if (indexOf(Column.Role.WARNING) < 0) {
            append(Column.of(Column.Role.WARNING, unusedHeading("warning")), -1);
        }
    }

    private void append(Column column, int place) {
        indexes.putIfAbsent(column.id(), columns.size());
        columns.add(column);
        places.add(place);
        sources.add(-1);
        if (place >= 0) {
            ownPlaces.set(place);
        }
    }

    /**
     * Adds a column of the draft. A hidden column is not written into the sheet, because it would keep the values of a visible column that a person has
     * deleted.
     */
    private void addFromDraft(Column wanted, int source) {
        int at = indexes.getOrDefault(wanted.id(), -1);
        boolean hasHadNoPlace = at < 0 || columns.get(at).hidden();
        if (at < 0) {
            at = columns.size();
            append(otherHeadings.contains(wanted.heading()) ? wanted.headed(unusedHeading(wanted.heading())) : wanted,
                    -1);
        } else {
            columns.set(at, wanted.headed(columns.get(at).heading()));
        }
        sources.set(at, source);
        if (hasHadNoPlace && !wanted.hidden()) {
            addToSheet(at);
        }
    }

    private void ensure(Column.Role role, String heading) {
        if (indexOf(role) < 0) {
            append(Column.of(role, unusedHeading(heading)), -1);
            addToSheet(columns.size() - 1);
        }
    }

    private String unusedHeading(String heading) {
        return IntStream.range(0, headings.width())
                .anyMatch(place -> ColumnPlaces.heading(headings, place).equalsIgnoreCase(heading))
                        ? unusedHeading(heading + OwnParts.SUFFIX)
                        : heading;
    }

    /** Writes a column that the sheet lacks into the first empty column after the swarm's other columns. */
    void addToSheet(int at) {
        if (place(at) >= 0) {
            return;
        }
        int previous = ownPlaces.length() - 1;
        int place = IntStream.range(previous + 1, Grid.MAX_COLUMNS)
                .filter(next -> grid.rows().values().stream().allMatch(row -> row.isBlank(next)))
                .findFirst()
                .orElseThrow(
                        () -> new NotUpdatableException("its sheet " + grid.name() + " has no room for more columns"));
        places.set(at, place);
        ownPlaces.set(place);
        var column = columns.get(at);
        grid.set(headings, place, CellWriter.fitted(Value.of(column.heading())));
        headings.setStyle(place, previous < 0 ? styles.bold() : headings.style(previous));
        grid.setColumn(place, width(column, source(at)), column.hidden());
    }

    /** A number is measured with its format, because Excel shows ### if it does not fit. */
    private int width(Column column, int source) {
        if (source < 0) {
            return column.role() == Column.Role.WARNING
                    ? MAX_COLUMN_CHARS
                    : column.heading().length() + 2 * HEADING_PADDING;
        }
        int longest = measured.stream()
                .map(cells -> cells.get(source))
                .mapToInt(cell -> cell.value().kind() == Value.Kind.NUMBER
                        ? new CellValue.Numeric(Double.parseDouble(cell.value().text()), cell.format()).shown().length()
                        : cell.value().text().length())
                .reduce(column.heading().length() + HEADING_PADDING, Math::max);
        return Math.clamp(longest + 2L, MIN_COLUMN_CHARS, MAX_COLUMN_CHARS);
    }

    List<Column> columns() {
        return columns;
    }

    List<String> otherHeadings() {
        return otherHeadings;
    }

    /** Returns the index of the only column with that role, or -1. */
    int indexOf(Column.Role role) {
        return indexes.getOrDefault(role.name(), -1);
    }

    /** Returns the position of a column in the sheet, or -1 if the sheet lacks the column. */
    int place(int at) {
        return places.get(at);
    }

    /** Returns the index of a column in the draft, or -1 if the draft lacks the column. */
    int source(int at) {
        return sources.get(at);
    }

    /** Returns the first column that the sheet has. The colour of a cell in this column marks the whole row. */
    int first() {
        return IntStream.range(0, columns.size()).filter(at -> place(at) >= 0).findFirst().orElse(0);
    }

    /**
     * Returns the positions of the swarm's columns, of the columns between them, and of adjoining columns with a heading. Sorting the table has to move
     * all of these.
     */
    List<Integer> tablePlaces() {
        int first = places.stream().filter(place -> place >= 0).reduce(Integer.MAX_VALUE, Math::min);
        int last = places.stream().reduce(-1, Math::max);
        while (!headings.isBlank(first - 1)) {
            first--;
        }
        while (!headings.isBlank(last + 1)) {
            last++;
        }
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    boolean isOwn(int place) {
        return ownPlaces.get(place);
    }
}
