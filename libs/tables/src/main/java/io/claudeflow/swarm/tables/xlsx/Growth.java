package io.claudeflow.swarm.tables.xlsx;

import java.util.List;
import java.util.stream.Stream;

/**
 * New rows at the end of a table, and their effect on references to the table's sheet. A range that covers all rows of the table is extended to the new
 * rows.
 *
 * @param header the row above the first row of the table
 * @param last the last row of the table so far
 * @param inserted whether the rows below the table move down
 */
public record Growth(String sheet, int header, int last, int added, boolean inserted) {
    private static final List<String> FORMULAS = List.of("f", "formula", "formula1", "formula2", "definedName",
            "calculatedColumnFormula", "totalsRowFormula");

    /** Where the text with the references stands. */
    enum Use {
        /** In a row of the table, where a range with a relative end belongs to that row. */
        IN_A_ROW,
        OUTSIDE,
        /** The text names cells that move but do not grow, such as merged cells. */
        PLACE
    }

    int moved(int row) {
        return inserted && row > last ? row + added : row;
    }

    /** @param home the sheet to which references without a sheet belong */
    String apply(String formula, String home, Use use) {
        return References.rewrite(formula, area -> {
            if (!(area.sheet().isEmpty() ? home : area.sheet()).equalsIgnoreCase(sheet)) {
                return area;
            }
            int end = use != Use.PLACE && grows(area, use) ? last + added : moved(area.last().row());
            return area.with(area.first().inRow(moved(area.first().row())), area.last().inRow(end));
        });
    }

    private boolean grows(References.Area area, Use use) {
        var first = area.first();
        var end = area.last();
        boolean runningTotal = first.fixedRow() && !end.fixedRow();
        return area.isRange() && last > header && first.row() <= header + 1 && end.row() >= last
                && moved(end.row()) < last + added && !runningTotal
                && (use == Use.OUTSIDE || end.fixedRow() && end.row() > first.row());
    }

    /** Changes the references in a part, such as the conditional formats of a sheet or the series of a chart. */
    void apply(Xml part, String home) {
        part.all().toList().forEach(element -> {
            if (FORMULAS.stream().anyMatch(element::is) && element.children().findAny().isEmpty()) {
                boolean relative = element.name().startsWith("formula");
                element.text(apply(element.text(), home, relative ? Use.IN_A_ROW : Use.OUTSIDE));
            } else if (element.is("sqref")) {
                element.text(apply(element.text(), home, Use.OUTSIDE));
            }
            var use = Stream.of("mergeCell", "hyperlink", "location", "selection").anyMatch(element::is)
                    ? Use.PLACE
                    : Use.OUTSIDE;
            var owner = element.is("worksheetSource") ? element.get("sheet") : home;
            for (var attribute : List.of("ref", "sqref", "activeCell")) {
                element.attributes().computeIfPresent(attribute, (_, cells) -> apply(cells, owner, use));
            }
        });
    }

    /** Moves the charts and pictures that begin below the table. */
    void moveAnchors(Xml drawing) {
        drawing.all()
                .filter(anchor -> anchor.child("from")
                        .flatMap(from -> from.child("row"))
                        .filter(row -> inserted && Integer.parseInt(row.text().strip()) > last)
                        .isPresent())
                .flatMap(anchor -> Stream.concat(anchor.child("from").stream(), anchor.child("to").stream()))
                .flatMap(corner -> corner.child("row").stream())
                .toList()
                .forEach(row -> row.text(Integer.toString(Integer.parseInt(row.text().strip()) + added)));
    }
}
