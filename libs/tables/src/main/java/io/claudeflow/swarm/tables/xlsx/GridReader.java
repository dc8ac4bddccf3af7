package io.claudeflow.swarm.tables.xlsx;

import io.claudeflow.swarm.documents.sheet.CellValue;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the XML of one sheet. The cells become rows, and all other elements become a tree. */
final class GridReader {
    private static final Set<String> PLAIN_ATTRIBUTES = Set.of("r", "s", "t");
    /** Estimates of the heap, in bytes. */
    private static final int ROW_BYTES = 100;
    private static final int CELL_BYTES = 32;
    private static final int VALUE_BYTES = 70;
    private static final int ELEMENT_BYTES = 300;

    private final Parts parts;
    private final SharedTexts texts;
    private final NavigableMap<Integer, Row> rows = new TreeMap<>();
    private final Map<Map<String, String>, Map<String, String>> rowAttributes = new HashMap<>();
    private final Map<String, SharedFormula> sharedFormulas = new HashMap<>();

    private record SharedFormula(String text, int row, int column) {}

    GridReader(Parts parts, SharedTexts texts) {
        this.parts = parts;
        this.texts = texts;
    }

    NavigableMap<Integer, Row> rows() {
        return rows;
    }

    /** Returns the XML of the sheet without its cells. It reads at most {@code maxRows} rows. */
    Xml read(String part, int maxRows) {
        try (var in = parts.open(part)) {
            var reader = Xml.reader(in);
            var root = Xml.startTag(reader);
            if (!root.name().equals("worksheet")) {
                throw new NotUpdatableException("it was saved in an unusual form; save it with Excel or LibreOffice");
            }
            while (rows.size() < maxRows && reader.nextTag() == XMLStreamConstants.START_ELEMENT) {
                if (reader.getLocalName().equals("sheetData")) {
                    root.add(Xml.startTag(reader));
                    while (rows.size() < maxRows && reader.nextTag() == XMLStreamConstants.START_ELEMENT) {
                        readRow(reader);
                    }
                } else {
                    var element = Xml.read(reader);
                    parts.charge(element.all().count() * ELEMENT_BYTES);
                    root.add(element);
                }
            }
            return root;
        } catch (IOException | XMLStreamException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw NotUpdatableException.damaged(part, e);
        }
    }

    private void readRow(XMLStreamReader reader) throws XMLStreamException {
        var tag = Xml.startTag(reader);
        int index = tag.number("r", rows.isEmpty() ? 1 : rows.lastKey() + 2) - 1;
        tag.attributes().remove("r");
        tag.attributes().remove("spans");
        var row = new Row(rowAttributes.computeIfAbsent(tag.attributes(), same -> same));
        int column = -1;
        while (reader.nextTag() == XMLStreamConstants.START_ELEMENT) {
            var cell = Xml.read(reader);
            if (cell.is("c")) {
                column = cell.get("r").isEmpty() ? column + 1 : column(cell.get("r"));
                row.put(column, cell(cell, index, column));
            }
        }
        parts.charge(ROW_BYTES + 4L * row.width());
        rows.put(index, row);
    }

    private static int column(String address) {
        int number = 0;
        for (int at = 0; at < Math.min(address.length(), 3) && address.charAt(at) >= 'A'; at++) {
            number = 26 * number + address.charAt(at) - 'A' + 1;
        }
        return number - 1;
    }

    private Row.Cell cell(Xml cell, int row, int column) {
        var type = cell.get("t");
        var stored = cell.child("v").map(Xml::text).orElse("");
        int shared = type.equals("s") && !stored.isEmpty() ? Integer.parseInt(stored.strip()) : -1;
        var value = shared >= 0 ? texts.get(shared) : value(cell, type, stored);
        var formula = cell.child("f").orElse(null);
        if (formula != null && formula.text().matches("(TRUE|FALSE)\\(\\)")) {
            // LibreOffice saves each truth value as such a formula.
            value = Value.of(formula.text().startsWith("T"));
            formula = null;
        } else if (formula != null && formula.get("t").equals("shared")) {
            unshare(formula, row, column);
        }
        boolean plain = formula == null && PLAIN_ATTRIBUTES.containsAll(cell.attributes().keySet()) && !type.equals("d")
                && cell.child("is").flatMap(string -> string.child("r")).isEmpty();
        parts.charge(CELL_BYTES + (plain ? 0 : 3 * ELEMENT_BYTES)
                + (shared >= 0 || value.isEmpty() ? 0 : VALUE_BYTES + 2L * value.text().length()));
        return new Row.Cell(cell.number("s", 0), value, shared, plain ? null : cell);
    }

    private static Value value(Xml cell, String type, String stored) {
        if (type.equals("inlineStr")) {
            return Value.of(cell.child("is").map(SharedTexts::textOf).orElse(""));
        } else if (stored.isEmpty()) {
            return Value.EMPTY;
        }
        return switch (type) {
            case "str" -> Value.of(SharedTexts.decoded(stored));
            case "b" -> Value.of(stored.equals("1") || stored.equals("true"));
            case "e" -> new Value(Value.Kind.ERROR, stored);
            case "d" -> CellValue.Numeric.ofDate(stored, "").map(day -> Value.of(day.value())).orElse(Value.of(stored));
            default -> Value.of(Double.parseDouble(stored));
        };
    }

    /** Excel stores a filled-down formula once. Each cell gets its own copy, because new rows can change the copies in different ways. */
    private void unshare(Xml formula, int row, int column) {
        if (!formula.text().isEmpty()) {
            sharedFormulas.put(formula.get("si"), new SharedFormula(formula.text(), row, column));
        }
        var first = sharedFormulas.get(formula.get("si"));
        if (first == null) {
            throw new IllegalArgumentException("the shared formula " + formula.get("si") + " is not defined");
        }
        formula.text(References.moved(first.text(), row - first.row(), column - first.column()));
        formula.attributes().keySet().removeAll(Set.of("t", "si", "ref"));
    }
}
