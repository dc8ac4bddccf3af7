package io.claudeflow.swarm.documents.sheet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.poi.ss.usermodel.Comment;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.eventusermodel.XSSFSheetXMLHandler;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.AttributesImpl;
import org.xml.sax.helpers.XMLFilterImpl;

/** Collects the cells that POI reports. It also sees the sheet's XML before POI, which says nothing of hidden rows and columns, merged cells, formulas and stored values. */
final class SheetCells extends XMLFilterImpl implements XSSFSheetXMLHandler.SheetContentsHandler {
    private static final String ERROR = "ERROR:";
    private static final int MAX_COLUMNS = 16_384;

    private final NavigableMap<Integer, Sheet.Row> rows = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private final FormulaResults formulas;
    private final @Nullable StoredValues storedValues;
    private final List<Sheet.WideCell> wideCells = new ArrayList<>();
    private final List<CellRangeAddress> merged = new ArrayList<>();
    private final BitSet hiddenColumns = new BitSet();
    private final int maxRows;
    private long charsLeft;
    private List<String> cells = new ArrayList<>();
    private Map<Integer, CellValue> values = new HashMap<>();
    private int rowIndex;
    private boolean hiddenRow;
    private OpenCell open = new OpenCell(0, new AttributesImpl());
    /** Receives the characters of the open element, if they are needed. */
    private @Nullable StringBuilder content;

    /** The cell whose XML is being read. */
    private static final class OpenCell {
        final int column;
        final String type;
        final @Nullable String style;
        final StringBuilder stored = new StringBuilder();
        final StringBuilder formula = new StringBuilder();
        @Nullable
        CellRangeAddress formulaCells;

        OpenCell(int nextColumn, Attributes attributes) {
            var reference = attributes.getValue("r");
            column = reference == null ? nextColumn : new CellReference(reference).getCol();
            type = Objects.requireNonNullElse(attributes.getValue("t"), "n");
            style = attributes.getValue("s");
        }
    }

    /** @param storedValues null: only texts are collected */
    SheetCells(int maxRows, long maxChars, FormulaResults formulas, @Nullable StoredValues storedValues) {
        this.formulas = formulas;
        this.storedValues = storedValues;
        this.maxRows = maxRows;
        charsLeft = maxChars;
    }

    boolean isFull() {
        return rows.size() > maxRows || charsLeft < 0;
    }

    Sheet sheet(List<String> textBoxes) {
        notes.addAll(textBoxes);
        notes.removeIf(note -> note.endsWith(OwnParts.CONFIRMATION_NOTE));
        formulas.placeholders().forEach(this::showFormula);
        merged.forEach(this::fillDown);
        var kept = OwnParts.without(List.copyOf(rows.values()));
        return new Sheet(kept, notes, formulas.warnings(), wideCells, hiddenWithCells(kept),
                !formulas.placeholders().isEmpty(), isFull());
    }

    private List<Integer> hiddenWithCells(List<Sheet.Row> kept) {
        var found = new BitSet();
        for (var row : kept) {
            for (int at = hiddenColumns.nextSetBit(0); at >= 0
                    && at < row.cells().size(); at = hiddenColumns.nextSetBit(at + 1)) {
                found.set(at, found.get(at) || !row.cells().get(at).isBlank());
            }
        }
        return found.stream().boxed().toList();
    }

    /** A row or a column also disappears if its size is 0. */
    private static boolean isHidden(Attributes attributes, String size) {
        return Workbook.isTrue(attributes.getValue("hidden"))
                || String.valueOf(attributes.getValue(size)).matches("0(\\.0*)?");
    }

    /** The file counts its columns from 1. */
    private static int column(@Nullable String number) {
        return number != null && number.matches("[0-9]{1,9}")
                ? Math.clamp(Integer.parseInt(number), 1, MAX_COLUMNS)
                : 1;
    }

    private void showFormula(FormulaResults.Formula formula) {
        var range = formula.cells();
        for (var row : rows.subMap(range.getFirstRow(), true, range.getLastRow(), true).values()) {
            for (int column = range.getFirstColumn(); column <= range.getLastColumn() && !isFull(); column++) {
                set(row.cells(), column, formula.text());
                row.values().remove(column);
            }
        }
    }

    @Override
    public void startElement(String uri, String name, String qualifiedName, Attributes attributes) throws SAXException {
        if (isFull()) {
            throw new SAXException("the sheet has more than was asked for");
        }
        var passed = attributes;
        switch (name) {
            case "row" -> hiddenRow = isHidden(attributes, "ht");
            case "col" -> {
                int first = column(attributes.getValue("min"));
                hiddenColumns.set(first - 1, Math.max(first, column(attributes.getValue("max"))),
                        isHidden(attributes, "width"));
            }
            case "c" -> {
                open = new OpenCell(cells.size(), attributes);
                passed = open.type.equals("d") ? asText(attributes) : attributes;
            }
            case "v" -> content = open.stored;
            case "f" -> {
                content = open.formula;
                open.formulaCells = "array".equals(attributes.getValue("t")) && attributes.getValue("ref") != null
                        ? CellRangeAddress.valueOf(attributes.getValue("ref"))
                        : new CellRangeAddress(rowIndex, rowIndex, open.column, open.column);
            }
            case "mergeCell" -> merged.add(CellRangeAddress.valueOf(attributes.getValue("ref")));
            default -> {
                // POI reads it.
            }
        }
        super.startElement(uri, name, qualifiedName, passed);
    }

    /** POI would take a date in ISO 8601 for a number. */
    private static Attributes asText(Attributes cell) {
        var changed = new AttributesImpl(cell);
        changed.setValue(changed.getIndex("t"), "str");
        return changed;
    }

    @Override
    public void endElement(String uri, String name, String qualifiedName) throws SAXException {
        super.endElement(uri, name, qualifiedName);
        content = null;
        if (name.equals("c")) {
            endCell();
        }
    }

    @Override
    public void characters(char[] chars, int start, int length) throws SAXException {
        if (content != null) {
            content.append(chars, start, length);
        }
        super.characters(chars, start, length);
    }

    private void endCell() {
        var stored = open.stored.toString();
        if (open.formulaCells != null) {
            // Only the first of the cells that share a formula has its text.
            var text = open.formula.isEmpty() ? "[formula]" : "=" + open.formula;
            formulas.add(new FormulaResults.Formula(open.formulaCells, text), open.type, stored);
        }
        if (storedValues != null) {
            storedValues.of(open.type, open.style, stored).ifPresent(value -> values.put(open.column, value));
        }
    }

    private void fillDown(CellRangeAddress range) {
        var first = rows.get(range.getFirstRow());
        int column = range.getFirstColumn();
        if (range.getLastColumn() > column) {
            wideCells.add(new Sheet.WideCell(range.getFirstRow() + 1, column, range.getLastColumn()));
        }
        if (first != null && column < first.cells().size() && !isFull()) {
            for (var row : rows.subMap(range.getFirstRow(), false, range.getLastRow(), true).values()) {
                set(row.cells(), column, first.cells().get(column));
                row.values().remove(column);
                Optional.ofNullable(first.values().get(column)).ifPresent(value -> row.values().put(column, value));
            }
        }
    }

    private void set(List<String> row, int column, String text) {
        charsLeft -= text.length() + Math.max(0, column + 1 - row.size());
        while (row.size() <= column) {
            row.add("");
        }
        row.set(column, text);
    }

    @Override
    public void startRow(int index) {
        rowIndex = index;
        values = new HashMap<>();
        cells = new ArrayList<>();
    }

    @Override
    public void endRow(int index) {
        if (!cells.stream().allMatch(String::isBlank)) {
            rows.put(index, new Sheet.Row(index + 1, cells, values, hiddenRow));
        }
    }

    @Override
    public void cell(@Nullable String cellReference, @Nullable String text, @Nullable Comment comment) {
        if (comment != null && comment.getString() != null) {
            notes.add("Comment on " + cellReference + ": " + comment.getString().getString());
        }
        if (text != null && !text.isEmpty()) {
            set(cells, open.column,
                    open.type.equals("e") && text.startsWith(ERROR) ? text.substring(ERROR.length()) : text);
        }
    }
}
