package io.claudeflow.swarm.documents.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.eventusermodel.XSSFSheetXMLHandler;
import org.apache.poi.xssf.usermodel.XSSFComment;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.AttributesImpl;
import org.xml.sax.helpers.XMLFilterImpl;

/** Collects the cells that POI reports. It also sees the sheet's XML before POI, which says nothing of hidden rows, merged cells and missing results. */
final class SheetCells extends XMLFilterImpl implements XSSFSheetXMLHandler.SheetContentsHandler {
    private static final String ERROR = "ERROR:";

    private final NavigableMap<Integer, Sheet.Row> rows = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> uncomputed = new ArrayList<>();
    private final List<Sheet.WideCell> wideCells = new ArrayList<>();
    private final int maxRows;
    private long charsLeft;
    private List<String> cells = new ArrayList<>();
    private boolean hiddenRow;
    private String reference = "";
    private String type = "";
    private boolean awaitsResult;

    SheetCells(int maxRows, long maxChars) {
        this.maxRows = maxRows;
        charsLeft = maxChars;
    }

    boolean isFull() {
        return rows.size() > maxRows || charsLeft < 0;
    }

    Sheet sheet(List<String> textBoxes) {
        notes.addAll(textBoxes);
        return new Sheet(List.copyOf(rows.values()), notes, uncomputed, wideCells, isFull());
    }

    @Override
    public void startElement(String uri, String name, String qualifiedName, Attributes attributes) throws SAXException {
        if (isFull()) {
            throw new SAXException("the sheet has more than was asked for");
        }
        var passed = attributes;
        switch (name) {
            case "row" -> hiddenRow = Workbook.isTrue(attributes.getValue("hidden"));
            case "c" -> {
                reference = String.valueOf(attributes.getValue("r"));
                type = String.valueOf(attributes.getValue("t"));
                passed = type.equals("d") ? asText(attributes) : attributes;
            }
            case "f" -> awaitsResult = !type.equals("str");
            case "mergeCell" -> fillDown(CellRangeAddress.valueOf(attributes.getValue("ref")));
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
        if (name.equals("c") && awaitsResult) {
            uncomputed.add(reference);
            awaitsResult = false;
        }
    }

    private void fillDown(CellRangeAddress merged) {
        var first = rows.get(merged.getFirstRow());
        int column = merged.getFirstColumn();
        if (merged.getLastColumn() > column) {
            wideCells.add(new Sheet.WideCell(merged.getFirstRow() + 1, column, merged.getLastColumn()));
        }
        if (first != null && column < first.cells().size()) {
            rows.subMap(merged.getFirstRow(), false, merged.getLastRow(), true)
                    .values()
                    .forEach(row -> set(row.cells(), column, first.cells().get(column)));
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
        cells = new ArrayList<>();
    }

    @Override
    public void endRow(int index) {
        if (!cells.stream().allMatch(String::isBlank)) {
            rows.put(index, new Sheet.Row(index + 1, cells, hiddenRow));
        }
    }

    @Override
    public void cell(@Nullable String cellReference, @Nullable String text, @Nullable XSSFComment comment) {
        if (comment != null && comment.getString() != null) {
            notes.add("Comment on " + cellReference + ": " + comment.getString().getString());
        }
        if (text != null && !text.isEmpty()) {
            awaitsResult = false;
            set(cells, cellReference == null ? cells.size() : new CellReference(cellReference).getCol(),
                    type.equals("e") && text.startsWith(ERROR) ? text.substring(ERROR.length()) : text);
        }
    }
}
