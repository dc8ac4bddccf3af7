package io.claudeflow.swarm.tables.xlsx;

import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cells of one row of a {@link Grid}. */
public final class Row {
    private static final Cell ABSENT = new Cell(0, Value.EMPTY, -1, null);

    /** The row's height, its style, and whether it is hidden. */
    private final Map<String, String> attributes;
    private Cell[] cells = {};

    /**
     * @param shared the index of the cell's text among the shared strings, or -1
     * @param element the cell's XML, if the cell has more than a value, such as a formula
     */
    record Cell(int style, Value value, int shared, @Nullable Xml element) {
        Optional<Xml> formula() {
            return element == null ? Optional.empty() : element.child("f");
        }
    }

    Row(Map<String, String> attributes) {
        this.attributes = attributes;
    }

    /** Returns the index after the last column in which the row has a cell. */
    public int width() {
        return cells.length;
    }

    /** Returns the value of a cell, which for a formula is its stored result. A negative column gives an empty value. */
    public Value value(int column) {
        return cell(column).value();
    }

    public int style(int column) {
        return cell(column).style();
    }

    public boolean hasFormula(int column) {
        return cell(column).formula().isPresent();
    }

    public boolean isBlank(int column) {
        return value(column).isEmpty() && !hasFormula(column);
    }

    /** Whether the file has the cell, even if the cell has only a style. */
    public boolean has(int column) {
        return column >= 0 && column < cells.length && !ABSENT.equals(cells[column]);
    }

    public void setStyle(int column, int style) {
        var cell = cell(column);
        if (cell.style() != style) {
            put(column, new Cell(style, cell.value(), cell.shared(), cell.element()));
        }
    }

    Cell cell(int column) {
        return column >= 0 && column < cells.length ? cells[column] : ABSENT;
    }

    void put(int column, Cell cell) {
        int width = cells.length;
        if (column >= width) {
            cells = Arrays.copyOf(cells, Math.max(column + 1, width + width / 4));
            Arrays.fill(cells, width, cells.length, ABSENT);
        }
        cells[column] = cell;
    }

    /** The XML of the cells that have a formula. */
    Stream<Xml> formulaCells() {
        return Stream.of(cells)
                .filter(cell -> cell.formula().isPresent())
                .map(cell -> Objects.requireNonNull(cell.element()));
    }

    void write(int index, Writer out) throws IOException {
        out.write("<row r=\"" + (index + 1) + "\"");
        Xml.writeAttributes(attributes, out);
        out.write('>');
        for (int column = 0; column < cells.length; column++) {
            if (has(column)) {
                write(cells[column], Grid.address(index, column), out);
            }
        }
        out.write("</row>");
    }

    private static void write(Cell cell, String address, Writer out) throws IOException {
        if (cell.element() != null) {
            cell.element().set("r", address).set("s", cell.style()).write(out);
            return;
        }
        out.write("<c r=\"" + address + (cell.style() == 0 ? "\"" : "\" s=\"" + cell.style() + "\""));
        var text = cell.value().text();
        out.write(switch (cell.value().kind()) {
            case EMPTY -> "/>";
            case NUMBER -> " t=\"n\"><v>" + text + "</v></c>";
            case TRUTH -> " t=\"b\"><v>" + (Boolean.parseBoolean(text) ? 1 : 0) + "</v></c>";
            case ERROR -> " t=\"e\"><v>" + Xml.escaped(text) + "</v></c>";
            case TEXT -> cell.shared() >= 0
                    ? " t=\"s\"><v>" + cell.shared() + "</v></c>"
                    : " t=\"inlineStr\"><is>" + SharedTexts.element(text) + "</is></c>";
        });
    }
}
