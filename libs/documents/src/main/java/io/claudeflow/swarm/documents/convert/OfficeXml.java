package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Gaps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.transform.TransformerException;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.apache.poi.util.XMLHelper;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * Rewrites what Tika would misread in an office file, in the converter's copy of it. Tika ignores merged cells, so that values end up
 * in other columns. It also reads comments and deleted text as part of the text, and 10⁶ in OpenDocument as 106, and it loses the numbers of
 * clauses and the gaps in charts.
 */
final class OfficeXml {
    static final int MAX_REPEATS = 16_384;
    /** A parsed part takes about 20 times its size of the converter's heap. */
    private static final int MAX_PARSED_BYTES = 16 << 20;
    private static final String TOO_LONG = Gaps.certain(
            "the file is so long that the numbers of its paragraphs and the values of its charts may be missing or wrong; split it, or save it as a PDF");
    static final Pattern ANY = Pattern.compile("<");

    private OfficeXml() {}

    /** A change of one part of a file. */
    interface Change {
        void apply(Document xml) throws IOException;
    }

    static void rewrite(Path file, String mediaSubtype, Findings warnings) throws IOException {
        var distinct = new LinkedHashSet<String>();
        var findings = new Findings(distinct::add, warnings.changes());
        if (mediaSubtype.matches(".*opendocument\\.(tika\\.)?flat.*")) {
            edit(file, ANY, xml -> rewriteOpenDocument(xml, null, findings));
        } else if (mediaSubtype.equals("msword")) {
            BinaryWordLists.check(file, warnings);
        } else if (mediaSubtype.equals("vnd.ms-excel")) {
            BinarySheets.check(file, warnings);
            BinarySheets.restoreDigits(file);
        } else if (mediaSubtype.startsWith("vnd.ms-excel.sheet.binary")) {
            findings.accept(Gaps.certain(
                    "the model got the numbers of this .xlsb file only as their cells show them, which may be rounded; save it as .xlsx"));
        } else if (isRewrittenArchive(mediaSubtype)) {
            try (var zip = FileSystems.newFileSystem(file)) {
                rewriteParts(zip.getPath("/"), mediaSubtype, findings);
            }
        }
        distinct.forEach(warnings);
    }

    static boolean isRewrittenArchive(String mediaSubtype) {
        return mediaSubtype
                .matches("(?i).*(wordprocessingml|ms-word\\.|presentationml|ms-powerpoint\\.|opendocument).*");
    }

    private static void rewriteParts(Path root, String mediaSubtype, Findings warnings) throws IOException {
        var charts = new OfficeCharts(warnings);
        rewriteWord(root.resolve("word"), charts, warnings);
        for (var slide : parts(root.resolve("ppt/slides"), ".*")) {
            charts.rewrite(slide);
        }
        edit(root.resolve("content.xml"), ANY, xml -> rewriteOpenDocument(xml, root, warnings));
        if (mediaSubtype.matches(".*opendocument\\.(spreadsheet|presentation)")) {
            // It has only the placeholders of the templates for pages and slides.
            Files.deleteIfExists(root.resolve("styles.xml"));
        }
    }

    private static void rewriteWord(Path folder, OfficeCharts charts, Findings warnings) throws IOException {
        for (var body : parts(folder, "document[0-9]*")) {
            var numbering = readRelated(body, "numbering");
            if (numbering.isPresent()) {
                var lists = new WordLists(numbering.get(), readRelated(body, "styles").orElse(null));
                for (var part : Stream.concat(Stream.of(body), parts(folder, "comments|footnotes|endnotes").stream())
                        .toList()) {
                    if (contains(part, lists.signs()) && fitsInMemory(part, warnings)) {
                        edit(part, ANY, xml -> WordNumbering.rewrite(xml, lists, warnings));
                    }
                }
            }
        }
        for (var part : parts(folder, ".*")) {
            charts.rewrite(part);
        }
        for (var part : parts(folder, "(document|header|footer)[0-9]*|comments|footnotes|endnotes")) {
            edit(part, WordXml.HAS_FORM, xml -> WordXml.showForm(xml, warnings));
        }
        for (var part : parts(folder, "document|comments|footnotes|endnotes")) {
            edit(part, WordXml.NEEDS_REWRITING, WordXml::rewrite);
        }
    }

    /** @param root that of an OpenDocument archive; null: the file is flat XML */
    private static void rewriteOpenDocument(Document xml, @Nullable Path root, Findings warnings)
            throws IOException {
        OpenDocumentXml.removeDeletedText(xml);
        OpenDocumentCharts.rewrite(xml, root, warnings);
        var numbering = new OpenDocumentNumbering(warnings);
        if (root != null) {
            readIfIntact(root.resolve("styles.xml")).ifPresent(numbering::readStyles);
        }
        numbering.rewrite(xml);
        OpenDocumentXml.showForm(xml, warnings);
        OpenDocumentXml.restoreDigits(xml, warnings);
        OpenDocumentXml.rewrite(xml);
        OpenDocumentXml.markHiddenText(xml, warnings);
        OpenDocumentXml.markHiddenCells(xml, warnings);
        OpenDocumentXml.keepMergedCells(xml);
    }

    /** The XML files in a folder whose names match that regular expression. */
    private static List<Path> parts(Path folder, String names) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("(" + names + ")\\.xml")).toList();
        }
    }

    /** The parts to which a part refers, by the ID of the relationship. The end of its type has to match that regular expression. */
    static Map<String, Path> related(Path part, String type) throws IOException {
        return readIfIntact(part.resolveSibling("_rels/" + part.getFileName() + ".rels")).stream()
                .flatMap(xml -> all(xml, "Relationship").stream())
                .filter(link -> link.getAttribute("Type").matches(".*/" + type))
                .collect(Collectors.toMap(link -> link.getAttribute("Id"),
                        link -> part.resolveSibling(link.getAttribute("Target")).normalize(), (first, _) -> first));
    }

    private static Optional<Document> readRelated(Path part, String type) throws IOException {
        var target = related(part, type).values().stream().findFirst();
        return target.isEmpty() ? Optional.empty() : readIfIntact(target.get());
    }

    /** Empty if the part is missing or damaged. Tika reports the damage, and may still read the rest of the file. */
    static Optional<Document> readIfIntact(Path part) throws IOException {
        try {
            return Files.isRegularFile(part) ? Optional.of(parse(part)) : Optional.empty();
        } catch (SAXException e) {
            return Optional.empty();
        }
    }

    private static Document parse(Path part) throws IOException, SAXException {
        try (var in = Files.newInputStream(part)) {
            return XMLHelper.newDocumentBuilder().parse(in);
        }
    }

    /** Warns if it does not. Tika reads a part as a stream, so the rest of its text still arrives. */
    static boolean fitsInMemory(Path part, Consumer<String> warnings) throws IOException {
        boolean fits = Files.size(part) <= MAX_PARSED_BYTES;
        if (!fits) {
            warnings.accept(TOO_LONG);
        }
        return fits;
    }

    static boolean contains(Path part, Pattern pattern) throws IOException {
        if (!Files.isRegularFile(part)) {
            return false;
        }
        try (var text = new Scanner(Files.newInputStream(part), StandardCharsets.ISO_8859_1)) {
            return text.findWithinHorizon(pattern, 0) != null;
        }
    }

    /** @param needed what the XML has to contain, so that it is not parsed twice for nothing */
    static void edit(Path entry, Pattern needed, Change change) throws IOException {
        if (!contains(entry, needed)) {
            return;
        }
        try {
            var xml = parse(entry);
            change.apply(xml);
            try (var out = Files.newOutputStream(entry)) {
                XMLHelper.newTransformer().transform(new DOMSource(xml), new StreamResult(out));
            }
        } catch (SAXException | TransformerException e) {
            throw new IOException(e);
        }
    }

    /** The elements with that name below a node. It is a copy, because the DOM's own list is searched again after each change. */
    static List<Element> all(Node parent, String name) {
        var found = (parent instanceof Document xml ? xml.getDocumentElement() : (Element) parent)
                .getElementsByTagNameNS("*", name);
        return IntStream.range(0, found.getLength()).mapToObj(at -> (Element) found.item(at)).toList();
    }

    /** The elements with that name directly below a node; * matches any name. */
    static List<Element> children(Node parent, String name) {
        var found = new ArrayList<Element>();
        for (var node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element element && (name.equals("*") || name.equals(element.getLocalName()))) {
                found.add(element);
            }
        }
        return found;
    }

    /** Follows the first child with each of these names. */
    static Optional<Element> child(Node parent, String... path) {
        var found = children(parent, path[0]).stream().findFirst();
        for (var name : List.of(path).subList(1, path.length)) {
            found = found.flatMap(element -> children(element, name).stream().findFirst());
        }
        return found;
    }

    /** The innermost is first. */
    static Stream<Element> ancestors(Node node) {
        return Stream.iterate(node.getParentNode(), Element.class::isInstance, Node::getParentNode)
                .map(Element.class::cast);
    }

    static void remove(Node node) {
        node.getParentNode().removeChild(node);
    }

    /** 1 if the attribute is no number. */
    static int count(String attribute) {
        return attribute.matches("[0-9]{1,9}") ? Integer.parseInt(attribute) : 1;
    }

    /** The attribute in the element's own namespace. */
    static String attribute(Element element, String name) {
        return element.getAttributeNS(element.getNamespaceURI(), name);
    }
}
