package io.claudeflow.swarm.tables.xlsx;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** An element that keeps its prefixes and its declarations of namespaces, on which Excel insists. Children are found by their local names. */
final class Xml {
    static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";

    private final String name;
    private final Map<String, String> attributes = new LinkedHashMap<>();
    /** Elements and strings. */
    private final List<Object> content = new ArrayList<>();

    Xml(String name) {
        this.name = name;
    }

    private static XMLInputFactory factory() {
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        // These limits also count each escaped quotation mark. Lifting them is safe, because a document without a DTD has no other entities.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        return factory;
    }

    /** Returns a reader at the start of the root element. */
    static XMLStreamReader reader(InputStream in) throws XMLStreamException {
        var reader = factory().createXMLStreamReader(in);
        reader.nextTag();
        return reader;
    }

    static Xml parse(String text) throws XMLStreamException {
        var reader = factory().createXMLStreamReader(new StringReader(text));
        reader.nextTag();
        return read(reader);
    }

    /** Parses a constant of this program. */
    static Xml of(String constant) {
        try {
            return parse(constant);
        } catch (XMLStreamException e) {
            throw new IllegalArgumentException(constant, e);
        }
    }

    /** Reads only the start tag at the reader's position. */
    static Xml startTag(XMLStreamReader reader) {
        var element = new Xml(qualified(reader.getPrefix(), reader.getLocalName()));
        for (int at = 0; at < reader.getNamespaceCount(); at++) {
            var prefix = Objects.toString(reader.getNamespacePrefix(at), "");
            element.set(prefix.isEmpty() ? "xmlns" : "xmlns:" + prefix,
                    Objects.toString(reader.getNamespaceURI(at), ""));
        }
        for (int at = 0; at < reader.getAttributeCount(); at++) {
            element.set(qualified(reader.getAttributePrefix(at), reader.getAttributeLocalName(at)),
                    reader.getAttributeValue(at));
        }
        return element;
    }

    /** Reads the whole element that starts at the reader's position. */
    static Xml read(XMLStreamReader reader) throws XMLStreamException {
        var element = startTag(reader);
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.isStartElement()) {
                element.add(read(reader));
            } else if (reader.isCharacters()) {
                element.content.add(reader.getText());
            }
        }
        return element;
    }

    private static String qualified(@Nullable String prefix, String local) {
        return prefix == null || prefix.isEmpty() ? local : prefix + ":" + local;
    }

    /** Returns the element's name with its prefix. */
    String name() {
        return name;
    }

    boolean is(String local) {
        return name.endsWith(local) && name.length() - local.length() == name.indexOf(':') + 1;
    }

    Map<String, String> attributes() {
        return attributes;
    }

    /** Returns the value of an attribute; empty if the attribute is absent. */
    String get(String attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    int number(String attribute, int absent) {
        return get(attribute).isEmpty() ? absent : Integer.parseInt(get(attribute));
    }

    boolean isSet(String attribute) {
        return get(attribute).equals("1") || get(attribute).equals("true");
    }

    /** Returns the ID of the relationship that the element names, whatever prefix the attribute has. */
    String relationship() {
        return attributes.keySet().stream().filter(key -> key.endsWith(":id")).findFirst().map(this::get).orElse("");
    }

    Xml set(String attribute, Object value) {
        attributes.put(attribute, value.toString());
        return this;
    }

    Xml add(Xml child) {
        content.add(child);
        return this;
    }

    Stream<Xml> children() {
        return content.stream().filter(Xml.class::isInstance).map(Xml.class::cast);
    }

    List<Xml> children(String local) {
        return children().filter(child -> child.is(local)).toList();
    }

    Optional<Xml> child(String local) {
        for (var one : content) {
            if (one instanceof Xml child && child.is(local)) {
                return Optional.of(child);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the child with this local name. If the child is absent, it is added before the first of the {@code later} elements, which the schema puts
     * after it.
     */
    Xml ensure(String local, String... later) {
        return child(local).orElseGet(() -> {
            int at = 0;
            while (at < content.size()
                    && !(content.get(at) instanceof Xml next && Stream.of(later).anyMatch(next::is))) {
                at++;
            }
            var child = new Xml(local);
            content.add(at, child);
            return child;
        });
    }

    /** Returns this element and all its descendants. */
    Stream<Xml> all() {
        return Stream.concat(Stream.of(this), children().flatMap(Xml::all));
    }

    List<Xml> all(String local) {
        return all().filter(one -> one.is(local)).toList();
    }

    void remove(Predicate<Xml> unwanted) {
        content.removeIf(one -> one instanceof Xml child && unwanted.test(child));
    }

    /** Returns the element's own text, without the text of its children. */
    String text() {
        return content.size() == 1 && content.getFirst() instanceof String only
                ? only
                : content.stream()
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .collect(Collectors.joining());
    }

    Xml text(String text) {
        content.clear();
        content.add(text);
        return this;
    }

    Xml copy() {
        var copy = new Xml(name);
        copy.attributes.putAll(attributes);
        content.forEach(one -> copy.content.add(one instanceof Xml child ? child.copy() : one));
        return copy;
    }

    void writeStartTag(Writer out) throws IOException {
        out.write("<" + name);
        writeAttributes(attributes, out);
        out.write('>');
    }

    static void writeAttributes(Map<String, String> attributes, Writer out) throws IOException {
        for (var attribute : attributes.entrySet()) {
            out.write(" " + attribute.getKey() + "=\"" + escaped(attribute.getValue()).replace("\"", "&quot;")
                    .replace("\n", "&#10;")
                    .replace("\t", "&#9;") + "\"");
        }
    }

    void write(Writer out) throws IOException {
        out.write("<" + name);
        writeAttributes(attributes, out);
        out.write(content.isEmpty() ? "/>" : ">");
        for (var one : content) {
            if (one instanceof Xml child) {
                child.write(out);
            } else {
                out.write(escaped(one.toString()));
            }
        }
        out.write(content.isEmpty() ? "" : "</" + name + ">");
    }

    static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\r", "&#13;");
    }

    @Override
    public String toString() {
        var text = new StringWriter();
        try {
            write(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
