package io.claudeflow.swarm.documents.sheet;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.poi.openxml4j.exceptions.OpenXML4JException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackageAccess;
import org.apache.poi.util.XMLHelper;
import org.apache.poi.xssf.eventusermodel.ReadOnlySharedStringsTable;
import org.apache.poi.xssf.eventusermodel.XSSFReader;
import org.apache.poi.xssf.eventusermodel.XSSFSheetXMLHandler;
import org.apache.poi.xssf.model.SharedStrings;
import org.apache.poi.xssf.model.Styles;
import org.apache.poi.xssf.usermodel.XSSFShape;
import org.apache.poi.xssf.usermodel.XSSFSimpleShape;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.ContentHandler;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads an .xlsx file as a stream, with its cells as {@link ExactFormats} writes them. Its methods throw IOException if the file is damaged. */
public final class Workbook implements Closeable {
    private final OPCPackage archive;
    private final XSSFReader reader;
    private final SharedStrings strings;
    private final @Nullable Styles styles;
    private final List<Tab> tabs = new ArrayList<>();
    private boolean datesFrom1904;
    private boolean calculatesOnLoad;
    private boolean writtenBySwarm;

    /** A sheet, without its content. */
    public record Tab(String name, boolean hidden) {}

    public Workbook(Path file) throws IOException {
        try {
            archive = OPCPackage.open(file.toFile(), PackageAccess.READ);
        } catch (OpenXML4JException | RuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
        try {
            reader = new XSSFReader(archive);
            strings = new ReadOnlySharedStringsTable(archive, false);
            styles = reader.getStylesTable();
            parse(reader.getWorkbookData(), new Settings());
        } catch (OpenXML4JException | SAXException | IOException | RuntimeException e) {
            archive.revert();
            throw new IOException(e.getMessage(), e);
        }
    }

    private final class Settings extends DefaultHandler {
        @Override
        public void startElement(String uri, String name, String qualifiedName, Attributes attributes) {
            if (name.equals("workbookPr")) {
                datesFrom1904 |= isTrue(attributes.getValue("date1904"));
            } else if (name.equals("calcPr")) {
                calculatesOnLoad = isTrue(attributes.getValue("fullCalcOnLoad"));
            } else if (name.equals("sheet") && OwnParts.RECORD_SHEET.equals(attributes.getValue("name"))) {
                writtenBySwarm = true;
            } else if (name.equals("sheet")) {
                tabs.add(new Tab(attributes.getValue("name"),
                        !Objects.requireNonNullElse(attributes.getValue("state"), "visible").equals("visible")));
            }
        }
    }

    static boolean isTrue(@Nullable String attribute) {
        return "1".equals(attribute) || "true".equals(attribute);
    }

    /** In the order of the workbook. */
    public List<Tab> tabs() {
        return List.copyOf(tabs);
    }

    /** Whether the swarm has written this sheet to say where the values of another one were found. */
    public boolean isWrittenSources(Tab tab) {
        return writtenBySwarm && tab.name().startsWith(OwnParts.SOURCES_SHEET);
    }

    /** It stops soon after the sheet has exceeded one of the limits. */
    public Sheet read(Tab tab, int maxRows, long maxChars) throws IOException {
        return read(tab, new SheetCells(maxRows, maxChars, new FormulaResults(calculatesOnLoad), null));
    }

    /** Also reads {@link Sheet.Row#values}, which takes more memory. */
    public Sheet readWithValues(Tab tab, int maxRows, long maxChars) throws IOException {
        return read(tab, new SheetCells(maxRows, maxChars, new FormulaResults(calculatesOnLoad),
                new StoredValues(styles, datesFrom1904)));
    }

    private Sheet read(Tab tab, SheetCells cells) throws IOException {
        try {
            for (var sheets = reader.getSheetIterator(); sheets.hasNext();) {
                try (var content = sheets.next()) {
                    if (sheets.getSheetName().equals(tab.name())) {
                        cells.setContentHandler(new XSSFSheetXMLHandler(styles, sheets.getSheetComments(), strings,
                                cells, new ExactFormats(datesFrom1904), false));
                        parse(content, cells);
                        return cells.sheet(texts(sheets.getShapes()));
                    }
                }
            }
        } catch (OpenXML4JException | SAXException | RuntimeException e) {
            if (!cells.isFull()) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return cells.sheet(List.of());
    }

    private static List<String> texts(@Nullable List<XSSFShape> shapes) {
        return Objects.requireNonNullElse(shapes, List.<XSSFShape>of())
                .stream()
                .map(shape -> shape instanceof XSSFSimpleShape box ? box.getText() : "")
                .filter(text -> !text.isBlank())
                .toList();
    }

    private static void parse(InputStream xml, ContentHandler handler) throws IOException, SAXException {
        try (xml) {
            var parser = XMLHelper.newXMLReader();
            parser.setContentHandler(handler);
            parser.parse(new InputSource(xml));
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The names of its pictures and attached files. */
    public List<String> embeddedFiles() {
        return parts("/xl/(media|embeddings)/.*");
    }

    public List<String> charts() {
        return parts("/xl/charts/chart[^/]*\\.xml").stream().map(name -> name.replace(".xml", "")).toList();
    }

    private List<String> parts(String pattern) {
        return archive.getPartsByName(Pattern.compile(pattern))
                .stream()
                .map(part -> part.getPartName().getName())
                .toList();
    }

    @Override
    public void close() {
        archive.revert();
    }
}
