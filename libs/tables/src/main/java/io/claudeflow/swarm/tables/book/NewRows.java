package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.tables.xlsx.Grid;
import io.claudeflow.swarm.tables.xlsx.Growth;
import io.claudeflow.swarm.tables.xlsx.NotUpdatableException;
import io.claudeflow.swarm.tables.xlsx.XlsxFile;
import java.util.List;

/**
 * Makes room for rows at the end of a table, as a person would: above a row of totals, and with the formats and formulas of the rows before.
 *
 * @param header the row above the swarm's first row. That is the row of the headings, or a row that a person has inserted below them
 */
record NewRows(XlsxFile file, Grid grid, Layout layout, int header, int last) {
    void add(int count) {
        if (count == 0) {
            return;
        } else if (last + count >= Grid.MAX_ROWS) {
            throw new NotUpdatableException("its sheet " + grid.name() + " has no room for more rows");
        }
        var places = layout.tablePlaces();
        boolean inTheWay = grid.rows()
                .subMap(last, false, last + count, true)
                .keySet()
                .stream()
                .anyMatch(row -> !isFree(row, places));
        file.grow(new Growth(grid.name(), header, last, count, inTheWay));
        for (int place : places) {
            int style = style(place);
            boolean computed = !layout.isOwn(place) && last > header && grid.formula(last, place, last).isPresent()
                    && (last == header + 1 || continuesTheFormula(last - 1, place));
            for (int at = last + 1; at <= last + count && (computed || style != 0); at++) {
                var row = grid.row(at);
                if (!row.has(place)) {
                    row.setStyle(place, style);
                }
                if (computed && row.isBlank(place)) {
                    grid.setFormula(row, place, grid.formula(last, place, at).orElseThrow());
                }
            }
        }
    }

    /** A person may have filled a formula down beyond the table. */
    private boolean isFree(int row, List<Integer> places) {
        return places.stream()
                .allMatch(place -> grid.row(row).isBlank(place)
                        || !layout.isOwn(place) && continuesTheFormula(row, place));
    }

    private boolean continuesTheFormula(int row, int place) {
        var formula = grid.formula(row, place, last);
        return formula.isPresent() && formula.equals(grid.formula(last, place, last));
    }

    /** Returns the style for the new cells of a column. A style that only the last row has is not continued. */
    private int style(int place) {
        return last > header && (last == header + 1 || unmarked(last - 1, place) == unmarked(last, place))
                ? unmarked(last, place)
                : grid.columnStyle(place);
    }

    private int unmarked(int row, int place) {
        int style = grid.row(row).style(place);
        return Mark.isMark(file.styles().fill(style)) ? file.styles().withFill(style, "") : style;
    }
}
