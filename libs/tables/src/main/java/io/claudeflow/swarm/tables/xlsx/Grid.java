package io.claudeflow.swarm.tables.xlsx;

import java.io.IOException;
import java.io.Writer;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.poi.ss.util.CellReference;
import org.jspecify.annotations.Nullable;

/** One sheet of an {@link XlsxFile}. */
public final class Grid {
    public static final int MAX_ROWS = References.MAX_ROW + 1;
    public static final int MAX_COLUMNS = References.MAX_COLUMN + 1;

    private final String name;
    private final String part;
    private final Parts parts;
    private final SharedTexts texts;
    /** The XML of the sheet without its cells. */
    private final Xml frame;
    private final NavigableMap<Integer, Row> rows;
    private @Nullable Notes notes;
    private @Nullable ColumnSettings columns;
    private boolean valuesChanged;

    Grid(String name, String part, Parts parts, SharedTexts texts, Xml frame, NavigableMap<Integer, Row> rows) {
        this.name = name;
        this.part = part;
        this.parts = parts;
        this.texts = texts;
        this.frame = frame;
        this.rows = rows;
    }

    public static String address(int row, int column) {
        return columnLetters(column) + (row + 1);
    }

    public static String columnLetters(int column) {
        return CellReference.convertNumToColString(column);
    }

    public String name() {
        return name;
    }

    /** The rows that the file has. */
    public NavigableMap<Integer, Row> rows() {
        return Collections.unmodifiableNavigableMap(rows);
    }

    /** Adds the row if it is absent. */
    public Row row(int index) {
        return rows.computeIfAbsent(index, _ -> new Row(Map.of()));
    }

    /** Sets the value of a cell, which keeps its style. A text is never interpreted as a formula, a number or a date. */
    public void set(Row row, int column, Value value) {
        if (row.hasFormula(column) || !row.value(column).sameAs(value)) {
            valuesChanged = true;
            int shared = value.kind() == Value.Kind.TEXT ? texts.indexOf(value) : -1;
            row.put(column, new Row.Cell(row.style(column), shared < 0 ? value : texts.get(shared), shared, null));
        }
    }

    /** Replaces all cells by texts in the first column. The texts are not stored as shared strings, which would pile up with each change. */
    public void replaceAll(List<String> lines) {
        rows.clear();
        lines.forEach(line -> row(rows.size()).put(0, new Row.Cell(0, Value.of(line), -1, null)));
    }

    /** Adds the indexes of the shared strings that the sheet's cells use. */
    void addSharedTexts(BitSet used) {
        for (var row : rows.values()) {
            IntStream.range(0, row.width())
                    .map(column -> row.cell(column).shared())
                    .filter(index -> index >= 0)
                    .forEach(used::set);
        }
    }

    boolean valuesChanged() {
        return valuesChanged;
    }

    public Notes notes() {
        if (notes == null) {
            notes = new Notes(parts, part, frame);
        }
        return notes;
    }

    /** Returns the formula of a cell as it would be in another row. The result is empty if the cell has no formula, or an array formula. */
    public Optional<String> formula(int row, int column, int inRow) {
        return Optional.ofNullable(rows.get(row))
                .flatMap(cells -> cells.cell(column).formula())
                .filter(formula -> formula.get("t").isEmpty() || formula.get("t").equals("normal"))
                .map(formula -> References.moved(formula.text(), inRow - row, 0));
    }

    public void setFormula(Row row, int column, String formula) {
        row.put(column, new Row.Cell(row.style(column), Value.EMPTY, -1, new Xml("c").add(new Xml("f").text(formula))));
    }

    /** Whether the cell belongs to merged cells. */
    public boolean isMerged(int row, int column) {
        return frame.child("mergeCells")
                .stream()
                .flatMap(Xml::children)
                .anyMatch(merged -> References.Area.of("", merged.get("ref")).contains(row, column));
    }

    /** Returns the style that applies in a column wherever the file has no cell. */
    public int columnStyle(int column) {
        return columns().style(column);
    }

    /** @param width in characters */
    public void setColumn(int column, int width, boolean hidden) {
        columns().set(column, width, hidden);
    }

    private ColumnSettings columns() {
        if (columns == null) {
            columns = new ColumnSettings(frame);
        }
        return columns;
    }

    /** Freezes the first row of a new sheet, and gives it a filter. */
    public void addFilter() {
        frame.ensure("sheetViews", "cols", "sheetData")
                .add(Xml.of("""
                        <sheetView workbookViewId="0">\
                        <pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/>\
                        <selection pane="bottomLeft"/></sheetView>"""));
        frame.ensure("autoFilter", "legacyDrawing").set("ref", "A1:A1");
    }

    /** Extends the filter or the Excel table that has its headings in that row, so that sorting takes whole rows. */
    void extendFilter(int header, int lastRow, int lastColumn) {
        frame.child("autoFilter").ifPresent(filter -> extend(filter, header, lastRow, lastColumn));
        var tables = parts.related(part, "table");
        // With several Excel tables on the sheet, one could overlap another if it grew.
        for (var table : tables.size() == 1 ? List.of(parts.tree(tables.getFirst())) : List.<Xml>of()) {
            var area = References.Area.of("", table.get("ref"));
            var added = IntStream.rangeClosed(area.last().column() + 1, lastColumn)
                    .mapToObj(row(header)::value)
                    .toList();
            var columns = table.ensure("tableColumns");
            // Excel considers a table damaged unless the names of its columns are distinct texts.
            boolean named = added.stream().allMatch(heading -> heading.kind() == Value.Kind.TEXT) && IntStream
                    .rangeClosed(area.first().column(), lastColumn)
                    .mapToObj(column -> row(header).value(column).text().toLowerCase(Locale.ROOT))
                    .distinct()
                    .count() == lastColumn - area.first().column() + 1;
            if (area.first().row() == header && area.first().column() <= lastColumn) {
                int end = named ? lastColumn : 0;
                extend(table, header, lastRow, end);
                table.child("autoFilter").ifPresent(filter -> extend(filter, header, lastRow, end));
                for (var heading : named ? added : List.<Value>of()) {
                    int id = columns.children().mapToInt(column -> column.number("id", 0)).max().orElse(0) + 1;
                    columns.add(new Xml("tableColumn").set("id", id)
                            .set("name", SharedTexts.element(heading.text()).text().replace("\n", "_x000a_")));
                }
                columns.set("count", columns.children().count());
            }
        }
    }

    private static void extend(Xml range, int header, int lastRow, int lastColumn) {
        var area = References.Area.of("", range.get("ref"));
        if (area.first().row() == header) {
            range.set("ref", area.first() + ":"
                    + area.last()
                            .inRow(Math.max(lastRow, area.last().row()))
                            .inColumn(Math.max(lastColumn, area.last().column())));
        }
    }

    Optional<References.Area> filter() {
        return frame.child("autoFilter").map(filter -> References.Area.of("", filter.get("ref")));
    }

    /** Adapts the references of this sheet to new rows on any sheet. */
    void apply(Growth growth) {
        boolean own = growth.sheet().equals(name);
        rows.forEach((index, row) -> row.formulaCells().forEach(cell -> {
            var formula = cell.ensure("f");
            boolean inTable = own && index > growth.header() && index <= growth.last();
            formula.text(growth.apply(formula.text(), name, inTable ? Growth.Use.IN_A_ROW : Growth.Use.OUTSIDE));
            formula.attributes().computeIfPresent("ref", (_, cells) -> growth.apply(cells, name, Growth.Use.PLACE));
        }));
        growth.apply(frame, name);
        if (own) {
            moveContent(growth);
        }
    }

    private void moveContent(Growth growth) {
        var below = new TreeMap<>(rows.tailMap(growth.last(), false));
        rows.tailMap(growth.last(), false).clear();
        below.forEach((index, row) -> {
            if (growth.moved(index) < MAX_ROWS) {
                rows.put(growth.moved(index), row);
            } else if (IntStream.range(0, row.width()).anyMatch(column -> !row.isBlank(column))) {
                throw new NotUpdatableException("its sheet " + name + " has no room for more rows");
            }
        });
        notes().move(growth);
        growth.moveAnchors(frame);
        parts.related(part, "drawing").forEach(drawing -> growth.moveAnchors(parts.tree(drawing)));
        for (var kind : List.of("table", "threadedComment", "pivotTable")) {
            parts.related(part, kind).forEach(related -> growth.apply(parts.tree(related), name));
        }
    }

    /** Removes the stored results of formulas. LibreOffice would show these results, although the cells that the formulas use have changed. */
    void dropResults() {
        rows.values().stream().flatMap(Row::formulaCells).forEach(cell -> {
            cell.remove(child -> !child.is("f"));
            cell.attributes().remove("t");
            cell.attributes().remove("vm");
        });
    }

    void write(Writer out) throws IOException {
        if (columns != null) {
            columns.save();
        }
        int width = rows.values().stream().mapToInt(Row::width).max().orElse(0);
        frame.ensure("dimension", "sheetViews", "sheetFormatPr", "cols", "sheetData")
                .set("ref", "A1:" + address(rows.isEmpty() ? 0 : rows.lastKey(), lastColumn(width)));
        frame.writeStartTag(out);
        for (var element : frame.children().toList()) {
            if (element.is("sheetData")) {
                element.writeStartTag(out);
                for (var row : rows.entrySet()) {
                    row.getValue().write(row.getKey(), out);
                }
                out.write("</sheetData>");
            } else {
                element.write(out);
            }
        }
        out.write("</worksheet>");
    }

    private int lastColumn(int width) {
        return IntStream.iterate(width - 1, column -> column > 0, column -> column - 1)
                .filter(column -> rows.values().stream().anyMatch(row -> row.has(column)))
                .findFirst()
                .orElse(0);
    }
}
