package io.claudeflow.swarm.documents.convert;

import static io.claudeflow.swarm.documents.convert.OfficeXml.all;
import static io.claudeflow.swarm.documents.convert.OfficeXml.ancestors;
import static io.claudeflow.swarm.documents.convert.OfficeXml.attribute;
import static io.claudeflow.swarm.documents.convert.OfficeXml.child;
import static io.claudeflow.swarm.documents.convert.OfficeXml.children;
import static io.claudeflow.swarm.documents.convert.OfficeXml.count;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** Puts the charts of an OpenDocument file into its text, at their places. Tika would mix their values with addresses of cells, anywhere in the text. */
final class OpenDocumentCharts {
    private static final String XLINK = "http://www.w3.org/1999/xlink";

    private OpenDocumentCharts() {}

    /** @param root that of the archive, in which each chart has a folder; null: the file is flat XML, and has its charts inside */
    static void rewrite(Document xml, @Nullable Path root, Consumer<String> warnings) throws IOException {
        for (var object : all(xml, "object").reversed()) {
            var folder = object.getAttributeNS(XLINK, "href");
            var part = root == null || folder.isEmpty()
                    ? null
                    : root.resolve(folder).resolve("content.xml").normalize();
            var content = part == null
                    ? child(object, "document")
                    : OfficeXml.readIfIntact(part).map(Document::getDocumentElement);
            var chart = content.flatMap(document -> child(document, "body", "chart", "chart"));
            if (chart.isPresent()) {
                insert(object, text(chart.get(), hasDates(content.orElseThrow()), warnings));
                // The frame also has a picture of the chart, which would be reported as unread.
                children(object.getParentNode(), "image").forEach(OfficeXml::remove);
                OfficeXml.remove(object);
                if (part != null) {
                    Files.delete(part);
                }
            }
        }
    }

    private static String text(Element chart, boolean dates, Consumer<String> warnings) {
        OpenDocumentXml.repeatCells(chart);
        var rows = new ArrayList<List<String>>();
        for (var row : all(chart, "table-row")) {
            var cells = new ArrayList<String>();
            for (var cell : children(row, "table-cell")) {
                var value = value(cell, dates && (rows.isEmpty() || cells.isEmpty()));
                int times = Math.min(OfficeXml.MAX_REPEATS, count(attribute(cell, "number-columns-repeated")));
                IntStream.range(0, times).forEach(_ -> cells.add(value));
            }
            rows.add(cells);
        }
        if (rows.isEmpty()) {
            warnings.accept(ChartText.UNREAD);
        }
        var notes = new ArrayList<String>();
        Stream.of("subtitle", "footer")
                .flatMap(name -> children(chart, name).stream())
                .forEach(line -> notes.add(paragraphs(line, " ")));
        all(chart, "axis")
                .forEach(axis -> child(axis, "title").ifPresent(title -> notes.add("Axis: " + paragraphs(title, " "))));
        Stream.of("data-label", "custom-shape", "text-box")
                .flatMap(name -> all(chart, name).stream())
                .filter(label -> !label.getTextContent().isBlank())
                .forEach(label -> notes.add("Label: " + paragraphs(label, " ")));
        return ChartText.write(child(chart, "title").map(title -> paragraphs(title, " ")).orElse(""), notes,
                List.of(rows));
    }

    /** Dates are stored as numbers, and only the style of the axis with the categories shows what they are. */
    private static boolean hasDates(Element document) {
        var formats = all(document, "date-style").stream().map(format -> format.getAttribute("style:name")).toList();
        var styles = all(document, "style").stream()
                .filter(style -> formats.contains(attribute(style, "data-style-name")))
                .map(style -> attribute(style, "name"))
                .toList();
        return all(document, "axis").stream()
                .anyMatch(axis -> child(axis, "categories").isPresent()
                        && styles.contains(attribute(axis, "style-name")));
    }

    private static String value(Element cell, boolean date) {
        var number = cell.getAttributeNS(OpenDocumentXml.OFFICE, "value");
        if (number.isEmpty()) {
            // A category with several levels has them in a list. The number of a date may be stored as text.
            var text = paragraphs(child(cell, "list").orElse(cell), " / ");
            return date && text.matches("[0-9]{5}") ? ChartText.number(text, "yyyy-mm-dd", false) : text;
        }
        return number.equalsIgnoreCase("NaN") ? "" : ChartText.number(number, date ? "yyyy-mm-dd" : "", false);
    }

    private static String paragraphs(Element parent, String separator) {
        return all(parent, "p").stream().map(Element::getTextContent).collect(Collectors.joining(separator)).strip();
    }

    /** The chart of a sheet follows that sheet, because it is not the content of the cell to which it is tied. */
    private static void insert(Element object, String text) {
        var anchor = ancestors(object)
                .filter(outer -> outer.getLocalName().matches("frame|p|h")
                        || "spreadsheet".equals(outer.getParentNode().getLocalName()))
                .reduce(object, (_, outer) -> outer);
        anchor.getParentNode()
                .insertBefore(object.getOwnerDocument().createElementNS(OpenDocumentXml.TEXT, "text:p"),
                        anchor.getNextSibling())
                .setTextContent(text);
    }
}
