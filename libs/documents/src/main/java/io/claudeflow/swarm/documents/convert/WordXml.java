package io.claudeflow.swarm.documents.convert;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.XMLConstants;
import org.apache.poi.util.StringUtil;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Writes out as text what a Word file says through its formatting. See {@link OfficeXml}. */
final class WordXml {
    static final Pattern NEEDS_REWRITING = Pattern.compile(
            "gridSpan|gridBefore|oMath|vanish|:sym |\"Symbol\"|comment |note ");
    static final Pattern HAS_FORM = Pattern.compile("checkBox|ddList|\"Wingdings\"");
    /** What stands before an exponent or an index in an equation, which is then put in brackets. */
    private static final Map<String, String> MATH_OPERATORS = Map.of("sup", "^", "sub", "_");
    /** Word stores the characters of symbol fonts in this private range of Unicode. */
    private static final int PRIVATE_USE = 0xF000;

    private WordXml() {}

    static void rewrite(Document xml) {
        addSpannedCells(xml);
        MATH_OPERATORS.forEach((name, operator) -> OfficeXml.all(xml, name)
                .stream()
                .filter(part -> String.valueOf(part.getNamespaceURI()).endsWith("/math")
                        && !part.getTextContent().isBlank())
                .forEach(part -> writeInLine(part, operator)));
        OfficeXml.all(xml, "rFonts")
                .stream()
                .filter(font -> OfficeXml.attribute(font, "ascii").equals("Symbol"))
                .forEach(font -> texts(font).forEach(text -> text.setTextContent(ofSymbolFont(text.getTextContent()))));
        OfficeXml.all(xml, "sym")
                .forEach(symbol -> replace(symbol,
                        symbol(OfficeXml.attribute(symbol, "font"), OfficeXml.attribute(symbol, "char"))));
        OfficeXml.all(xml, "vanish")
                .stream()
                .filter(flag -> !OfficeXml.attribute(flag, "val").matches("0|false|off"))
                .flatMap(flag -> texts(flag).stream())
                .filter(text -> !text.getTextContent().isBlank())
                .forEach(text -> text.setTextContent("[hidden: " + text.getTextContent() + "]"));
        markNotes(xml);
    }

    /** Tika would not show where an exponent ends, or that it has one of its own. It leaves an element with another name alone. */
    private static void writeInLine(Element script, String operator) {
        enclose(script, operator + "(", ")");
        script.getOwnerDocument().renameNode(script, script.getNamespaceURI(), element(script, "script").getTagName());
    }

    /** Takes a paragraph out of its list. The list 0 also overrides that of its style. */
    static void removeFromList(Element paragraph) {
        var properties = OfficeXml.child(paragraph, "pPr")
                .orElseGet(
                        () -> (Element) paragraph.insertBefore(element(paragraph, "pPr"), paragraph.getFirstChild()));
        OfficeXml.all(properties, "numPr").forEach(OfficeXml::remove);
        var list = element(paragraph, "numId");
        list.setAttributeNS(paragraph.getNamespaceURI(), "w:val", "0");
        properties.insertBefore(element(paragraph, "numPr"), properties.getFirstChild()).appendChild(list);
    }

    /** Whether the property at that path is present and not turned off. */
    static boolean isOn(Node parent, String... path) {
        return OfficeXml.child(parent, path)
                .filter(flag -> !OfficeXml.attribute(flag, "val").matches("0|false|off"))
                .isPresent();
    }

    /** The text follows the paragraph's properties, because Tika finds a heading only if these come first. */
    static void prepend(Element paragraph, String text) {
        var properties = OfficeXml.child(paragraph, "pPr");
        paragraph
                .insertBefore(element(paragraph, "r"),
                        properties.isPresent() ? properties.get().getNextSibling() : paragraph.getFirstChild())
                .appendChild(text(paragraph, text));
    }

    private static void addSpannedCells(Document xml) {
        for (var name : List.of("gridSpan", "gridBefore")) {
            for (var span : OfficeXml.all(xml, name)) {
                // The empty cells follow the merged cell, or the properties of the row.
                var before = name.equals("gridSpan") ? span.getParentNode().getParentNode() : span.getParentNode();
                int columns = OfficeXml.count(OfficeXml.attribute(span, "val")) - (name.equals("gridSpan") ? 1 : 0);
                for (int added = 0; added < Math.min(OfficeXml.MAX_REPEATS, columns)
                        && "tr".equals(before.getParentNode().getLocalName()); added++) {
                    before.getParentNode().insertBefore(element(span, "tc"), before.getNextSibling());
                }
            }
        }
    }

    private static void markNotes(Document xml) {
        for (var comment : OfficeXml.all(xml, "comment")) {
            var author = OfficeXml.attribute(comment, "author");
            encloseParagraphs(comment, "[Comment" + (author.isBlank() ? "" : " by " + author) + ":\u00A0", "]");
        }
        for (var kind : List.of("footnote", "endnote")) {
            OfficeXml.all(xml, kind)
                    .stream()
                    .filter(note -> !note.getTextContent().isBlank())
                    .forEach(note -> encloseParagraphs(note,
                            "[" + kind + " " + OfficeXml.attribute(note, "id") + ":\u00A0", "]"));
        }
    }

    /** Writes out the check boxes and the drop-down lists of Word's older forms. A field that nobody has changed has its default. */
    static void showForm(Document xml, Findings findings) {
        for (var box : OfficeXml.all(xml, "checkBox")) {
            if (showField(box,
                    FormField.box(isOn(box, OfficeXml.child(box, "checked").isPresent() ? "checked" : "default")))) {
                findings.changed(ReadingChange.FORM_FIELDS);
            }
        }
        for (var font : OfficeXml.all(xml, "rFonts")) {
            if (OfficeXml.attribute(font, "ascii").equals("Wingdings")) {
                texts(font).forEach(text -> showTypedBox(text, findings));
            }
        }
        for (var list : OfficeXml.all(xml, "ddList")) {
            int chosen = OfficeXml.child(list, "result")
                    .or(() -> OfficeXml.child(list, "default"))
                    .map(result -> OfficeXml.count(OfficeXml.attribute(result, "val")))
                    .orElse(0);
            var entries = OfficeXml.all(list, "listEntry").stream().map(entry -> OfficeXml.attribute(entry, "val"));
            // Release 0.5.0 has ignored the default.
            if (showField(list, FormField.choice(entries.toList(), chosen)) && chosen > 0
                    && OfficeXml.child(list, "result").isEmpty()) {
                findings.changed(ReadingChange.FORM_FIELDS);
            }
        }
    }

    /** A box can also be typed, as a letter in the font Wingdings. */
    private static void showTypedBox(Element text, Findings findings) {
        var typed = text.getTextContent().strip();
        var box = typed.length() == 1 ? FormField.WINGDINGS.get(typed.charAt(0) % PRIVATE_USE) : null;
        if (box != null) {
            text.setTextContent(text.getTextContent().replace(typed, box));
            findings.changed(ReadingChange.FORM_FIELDS);
        }
    }

    /** False: the element belongs to no field. */
    private static boolean showField(Element settings, String shown) {
        var field = OfficeXml.ancestors(settings)
                .limit(2)
                .filter(up -> "fldChar".equals(up.getLocalName()))
                .findFirst();
        field.ifPresent(start -> {
            var text = text(settings, shown);
            text.setAttributeNS(XMLConstants.XML_NS_URI, "xml:space", "preserve");
            start.getParentNode().insertBefore(text, start);
        });
        return field.isPresent();
    }

    private static String symbol(String font, String code) {
        var lowByte = code.substring(Math.max(0, code.length() - 2)).toUpperCase(Locale.ROOT);
        if (font.equals("Symbol") && lowByte.matches("\\p{XDigit}{2}")) {
            return ofSymbolFont(Character.toString(Integer.parseInt(lowByte, 16)));
        }
        return font.equals("Wingdings") && lowByte.matches("[0-9A-F]{2}")
                ? FormField.WINGDINGS.getOrDefault(Integer.parseInt(lowByte, 16), "[symbol]")
                : "[symbol]";
    }

    /** In this font, m is the Greek letter in µg. */
    private static String ofSymbolFont(String text) {
        return text.codePoints().mapToObj(code -> {
            var mapped = StringUtil.mapMsCodepointString(Character.toString(code < 0x100 ? PRIVATE_USE + code : code));
            return mapped.charAt(0) >= PRIVATE_USE ? Character.toString(code) : mapped;
        }).collect(Collectors.joining());
    }

    /** The texts of the run that has this property; none if it belongs to a paragraph's mark. */
    private static List<Element> texts(Element property) {
        var run = property.getParentNode().getParentNode();
        return "r".equals(run.getLocalName()) ? OfficeXml.all(run, "t") : List.of();
    }

    private static void replace(Element element, String text) {
        element.getParentNode().replaceChild(text(element, text), element);
    }

    private static void encloseParagraphs(Element parent, String before, String after) {
        var paragraphs = OfficeXml.all(parent, "p");
        if (!paragraphs.isEmpty()) {
            enclose(paragraphs.getFirst(), before, "");
            enclose(paragraphs.getLast(), "", after);
        }
    }

    private static void enclose(Element parent, String before, String after) {
        parent.insertBefore(element(parent, "r"), parent.getFirstChild()).appendChild(text(parent, before));
        parent.appendChild(element(parent, "r")).appendChild(text(parent, after));
    }

    private static Element text(Node like, String content) {
        var text = element(like, "t");
        text.setTextContent(content);
        return text;
    }

    /** A new element in the namespace of another one, which is that of Word's text or of its equations. */
    private static Element element(Node like, String name) {
        return like.getOwnerDocument()
                .createElementNS(like.getNamespaceURI(),
                        like.getPrefix() == null ? name : like.getPrefix() + ":" + name);
    }
}
