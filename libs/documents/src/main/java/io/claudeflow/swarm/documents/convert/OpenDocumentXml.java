package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.sheet.ExactDigits;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** Rewrites the content of an OpenDocument file. See {@link OfficeXml}. */
final class OpenDocumentXml {
    static final String TEXT = "urn:oasis:names:tc:opendocument:xmlns:text:1.0";
    static final String OFFICE = "urn:oasis:names:tc:opendocument:xmlns:office:1.0";
    private static final String TABLE = "urn:oasis:names:tc:opendocument:xmlns:table:1.0";

    private OpenDocumentXml() {}

    static void rewrite(Document xml) {
        markSuperscripts(xml);
        repeatCells(xml.getDocumentElement());
        OfficeXml.all(xml, "spreadsheet")
                .stream()
                .flatMap(workbook -> OfficeXml.all(workbook, "table").stream())
                .forEach(sheet -> addHeading(sheet, OfficeXml.attribute(sheet, "name")));
        var slides = OfficeXml.all(xml, "page");
        IntStream.range(0, slides.size()).forEach(at -> addHeading(slides.get(at), "Slide " + (at + 1)));
    }

    static void removeDeletedText(Document xml) {
        OfficeXml.all(xml, "tracked-changes").forEach(OfficeXml::remove);
    }

    /** The text of a cell has its number as the format rounds it. */
    static void restoreDigits(Document xml, Findings findings) {
        for (var cell : OfficeXml.all(xml, "table-cell")) {
            var type = cell.getAttributeNS(OFFICE, "value-type");
            var value = cell.getAttributeNS(OFFICE, "value");
            if (type.matches("float|currency|percentage") && value.matches("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?")) {
                OfficeXml.child(cell, "p").ifPresent(text -> {
                    var shown = text.getTextContent();
                    var exact = ExactDigits.restore(shown, Double.parseDouble(value), type.equals("percentage"));
                    text.setTextContent(exact);
                    if (!exact.equals(shown)) {
                        findings.changed(ReadingChange.ROUNDED_NUMBERS);
                    }
                });
            }
        }
    }

    static void repeatCells(Element parent) {
        OfficeXml.all(parent, "table-cell").forEach(cell -> repeat(cell, "number-columns-repeated"));
        OfficeXml.all(parent, "table-row").forEach(row -> repeat(row, "number-rows-repeated"));
    }

    /** Writes out check boxes and drop-down lists: the controls of LibreOffice's forms, and the fields that it has taken over from Word. */
    static void showForm(Document xml, Findings findings) {
        var boxes = new HashMap<String, String>();
        OfficeXml.all(xml, "checkbox").forEach(box -> boxes.put(id(box), labelled(box, "current-state", "checked")));
        OfficeXml.all(xml, "radio").forEach(box -> boxes.put(id(box), labelled(box, "current-selected", "true")));
        for (var control : OfficeXml.all(xml, "control")) {
            var box = boxes.get(OfficeXml.attribute(control, "control"));
            if (box != null) {
                show(control, box, findings);
            }
        }
        // Tika skips the text of LibreOffice's newer controls.
        for (var control : OfficeXml.all(xml, "content-control")) {
            xml.renameNode(control, TEXT, "text:span");
            findings.changed(ReadingChange.FORM_FIELDS);
        }
        for (var field : OfficeXml.all(xml, "fieldmark")) {
            var type = OfficeXml.attribute(field, "type");
            if (type.endsWith("FORMCHECKBOX")) {
                show(field, FormField.box(parameters(field, "Checkbox_Checked").contains("true")), findings);
            } else if (type.endsWith("FORMDROPDOWN")) {
                int chosen = parameters(field, "Dropdown_Selected").stream().mapToInt(OfficeXml::count).sum();
                show(field, FormField.choice(parameters(field, "Dropdown_ListEntry"), chosen), findings);
            }
        }
    }

    private static String labelled(Element box, String attribute, String ticked) {
        return FormField.box(OfficeXml.attribute(box, attribute).equals(ticked)) + OfficeXml.attribute(box, "label");
    }

    private static String id(Element control) {
        return control.hasAttribute("xml:id") ? control.getAttribute("xml:id") : OfficeXml.attribute(control, "id");
    }

    private static List<String> parameters(Element field, String name) {
        return OfficeXml.children(field, "param")
                .stream()
                .filter(parameter -> OfficeXml.attribute(parameter, "name").equals(name))
                .map(parameter -> OfficeXml.attribute(parameter, "value"))
                .toList();
    }

    private static void show(Element field, String text, Findings findings) {
        field.getParentNode().insertBefore(field.getOwnerDocument().createTextNode(text), field);
        findings.changed(ReadingChange.FORM_FIELDS);
    }

    static void markHiddenText(Document xml, Findings findings) {
        var styles = stylesWithDisplay(xml, "text-properties", TEXT, "none");
        for (var text : Stream.of("span", "p", "h").flatMap(name -> OfficeXml.all(xml, name).stream()).toList()) {
            if (styles.contains(OfficeXml.attribute(text, "style-name")) && !text.getTextContent().isBlank()) {
                text.insertBefore(xml.createTextNode("[hidden: "), text.getFirstChild());
                text.appendChild(xml.createTextNode("]"));
                findings.changed(ReadingChange.UNSHOWN_TEXT);
            }
        }
    }

    private static Set<String> stylesWithDisplay(Document xml, String properties, String namespace, String value) {
        return OfficeXml.all(xml, properties)
                .stream()
                .filter(style -> style.getAttributeNS(namespace, "display").equals(value))
                .map(style -> OfficeXml.attribute((Element) style.getParentNode(), "name"))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Marks each hidden sheet, and the first text of each hidden row and column. Call it after {@link #rewrite}. */
    static void markHiddenCells(Document xml, Findings findings) {
        var hiddenSheets = stylesWithDisplay(xml, "table-properties", TABLE, "false");
        for (var sheet : OfficeXml.all(xml, "table")) {
            if (hiddenSheets.contains(OfficeXml.attribute(sheet, "style-name"))
                    && sheet.getPreviousSibling() instanceof Element heading && "h".equals(heading.getLocalName())) {
                heading.appendChild(xml.createTextNode(" (hidden)"));
                findings.changed(ReadingChange.HIDDEN_CELLS);
            }
            var unmarked = new BitSet();
            int columns = 0;
            for (var column : OfficeXml.all(sheet, "table-column")) {
                int end = afterRepeats(columns, column);
                unmarked.set(columns, end, isHidden(column));
                columns = end;
            }
            for (var row : OfficeXml.all(sheet, "table-row")) {
                boolean rowUnmarked = isHidden(row);
                int column = 0;
                for (var cell : OfficeXml.children(row, "*")) {
                    var text = OfficeXml.child(cell, "p");
                    if (text.isPresent() && (rowUnmarked || unmarked.get(column))) {
                        var marks = (rowUnmarked ? WorkbookText.HIDDEN_ROW : "")
                                + (unmarked.get(column) ? WorkbookText.HIDDEN_COLUMN : "");
                        text.get().insertBefore(xml.createTextNode(marks), text.get().getFirstChild());
                        findings.changed(ReadingChange.HIDDEN_CELLS);
                        unmarked.clear(column);
                        rowUnmarked = false;
                    }
                    column = afterRepeats(column, cell);
                }
            }
        }
    }

    /** Tika drops empty rows, and the empty cells at the end of a row. If these are merged with others, values would move to other columns. */
    static void keepMergedCells(Document xml) {
        for (var row : OfficeXml.all(xml, "table-row")) {
            OfficeXml.children(row, "table-cell")
                    .stream()
                    .filter(cell -> OfficeXml.count(OfficeXml.attribute(cell, "number-rows-spanned")) > 1)
                    .forEach(OpenDocumentXml::keep);
            var covered = OfficeXml.children(row, "covered-table-cell");
            // A column may be merged down to the last row of the sheet.
            if (!covered.isEmpty()
                    && OfficeXml.count(OfficeXml.attribute(row, "number-rows-repeated")) <= HtmlTable.MAX_SPAN) {
                keep(row);
                var cells = OfficeXml.children(row, "*");
                cells.subList(0, cells.indexOf(covered.getLast()))
                        .stream()
                        .filter(cell -> "table-cell".equals(cell.getLocalName()))
                        .forEach(OpenDocumentXml::keep);
            }
        }
    }

    /** Adds a character that is text to Tika, and that {@link MarkdownHandler} does not write. */
    private static void keep(Element rowOrCell) {
        rowOrCell.appendChild(rowOrCell.getOwnerDocument().createElementNS(TEXT, "text:span"))
                .setTextContent(MarkdownHandler.NO_TEXT);
    }

    private static boolean isHidden(Element rowOrColumn) {
        return OfficeXml.attribute(rowOrColumn, "visibility").matches("collapse|filter");
    }

    private static int afterRepeats(int column, Element element) {
        return Math.min(OfficeXml.MAX_REPEATS,
                column + OfficeXml.count(OfficeXml.attribute(element, "number-columns-repeated")));
    }

    private static void markSuperscripts(Document xml) {
        var raised = OfficeXml.all(xml, "text-properties")
                .stream()
                .filter(properties -> OfficeXml.attribute(properties, "text-position").matches("(super|[1-9]).*"))
                .map(properties -> OfficeXml.attribute((Element) properties.getParentNode(), "name"))
                .collect(Collectors.toSet());
        OfficeXml.all(xml, "span")
                .stream()
                .filter(span -> raised.contains(OfficeXml.attribute(span, "style-name")))
                .forEach(span -> span.insertBefore(xml.createTextNode("^"), span.getFirstChild()));
    }

    private static void repeat(Element element, String attribute) {
        int times = OfficeXml.count(OfficeXml.attribute(element, attribute));
        if (times > 1 && !element.getTextContent().isBlank()) {
            if (times > OfficeXml.MAX_REPEATS) {
                throw UnreadableException.tooMuchText();
            }
            element.removeAttributeNS(element.getNamespaceURI(), attribute);
            IntStream.range(1, times)
                    .forEach(_ -> element.getParentNode().insertBefore(element.cloneNode(true), element));
        }
    }

    private static void addHeading(Element before, String text) {
        var heading = before.getOwnerDocument().createElementNS(TEXT, "text:h");
        heading.setAttributeNS(TEXT, "text:outline-level", "2");
        heading.setTextContent(text);
        before.getParentNode().insertBefore(heading, before);
    }
}
