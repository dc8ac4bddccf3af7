package io.claudeflow.swarm.documents.convert;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.transform.TransformerException;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.apache.poi.util.XMLHelper;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * Rewrites what Tika would misread in an office file, in the converter's copy of it. Tika ignores merged and repeated cells, so that values end up
 * in other columns or are lost. It also reads 10⁶ as 106, and comments and deleted text as part of the text.
 */
final class OfficeXml {
    static final int MAX_REPEATS = 16_384;
    private static final Pattern ANY = Pattern.compile("<");
    private static final Pattern RAISED = Pattern.compile("baseline=\"[1-9]");

    private OfficeXml() {}

    static void rewrite(Path file, String mediaSubtype) throws IOException {
        if (!mediaSubtype.matches("(?i).*(wordprocessingml|ms-word\\.|presentationml|opendocument(?!\\.flat)).*")) {
            return;
        }
        try (var zip = FileSystems.newFileSystem(file)) {
            for (var part : List.of("document", "comments", "footnotes", "endnotes")) {
                edit(zip.getPath("word", part + ".xml"), WordXml.NEEDS_REWRITING, WordXml::rewrite);
            }
            for (var slide : slides(zip)) {
                edit(slide, RAISED, OfficeXml::markSuperscripts);
            }
            edit(zip.getPath("content.xml"), ANY, OpenDocumentXml::rewrite);
            if (mediaSubtype.matches(".*opendocument\\.(spreadsheet|presentation)")) {
                // It has only the placeholders of the templates for pages and slides.
                Files.deleteIfExists(zip.getPath("styles.xml"));
            }
        }
    }

    private static List<Path> slides(FileSystem zip) throws IOException {
        if (!Files.isDirectory(zip.getPath("ppt/slides"))) {
            return List.of();
        }
        try (var files = Files.list(zip.getPath("ppt/slides"))) {
            return files.toList();
        }
    }

    private static void markSuperscripts(Document slide) {
        for (var properties : all(slide, "rPr")) {
            if (count(properties.getAttribute("baseline")) > 1) {
                all(properties.getParentNode(), "t").forEach(text -> text.setTextContent("^" + text.getTextContent()));
            }
        }
    }

    /** @param needed what the XML has to contain, so that it is not parsed twice for nothing */
    private static void edit(Path entry, Pattern needed, Consumer<Document> change) throws IOException {
        if (!Files.isRegularFile(entry)) {
            return;
        }
        try (var text = new Scanner(Files.newInputStream(entry), StandardCharsets.ISO_8859_1)) {
            if (text.findWithinHorizon(needed, 0) == null) {
                return;
            }
        }
        try {
            Document xml;
            try (var in = Files.newInputStream(entry)) {
                xml = XMLHelper.newDocumentBuilder().parse(in);
            }
            change.accept(xml);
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

    /** 1 if the attribute is no number. */
    static int count(String attribute) {
        return attribute.matches("[0-9]{1,9}") ? Integer.parseInt(attribute) : 1;
    }

    /** The attribute in the element's own namespace. */
    static String attribute(Element element, String name) {
        return element.getAttributeNS(element.getNamespaceURI(), name);
    }
}
