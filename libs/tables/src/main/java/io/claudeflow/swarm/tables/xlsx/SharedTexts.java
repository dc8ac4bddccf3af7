package io.claudeflow.swarm.tables.xlsx;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;

/** The shared strings of a workbook. New ones are appended, so that all sheets keep their indexes. */
final class SharedTexts {
    /** What XML cannot hold, and what Excel would take for the escape of such a character. */
    private static final Pattern NEEDS_ESCAPE = Pattern
            .compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{FFFE}\\x{FFFF}\\p{Cs}]|_(?=x\\p{XDigit}{4}_)");
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");
    private static final int ENTRY_BYTES = 130;

    private final Parts parts;
    private final String name;
    private final List<Value> values = new ArrayList<>();
    /** The indexes of the texts that have no formatting of their own. */
    private final Map<String, Integer> indexes = new HashMap<>();
    private final int stored;
    private final BitSet erased = new BitSet();

    SharedTexts(Parts parts, String workbook) {
        this.parts = parts;
        boolean exists = !parts.related(workbook, "sharedStrings").isEmpty();
        if (!exists) {
            parts.add(workbook, "xl/sharedStrings.xml", "sharedStrings", "spreadsheetml.sharedStrings+xml",
                    new Xml("sst").set("xmlns", Parts.MAIN));
        }
        name = parts.related(workbook, "sharedStrings").getFirst();
        if (exists) {
            read();
        }
        stored = values.size();
    }

    private void read() {
        try (var in = parts.open(name)) {
            var reader = Xml.reader(in);
            while (reader.nextTag() == XMLStreamConstants.START_ELEMENT) {
                var entry = Xml.read(reader);
                var text = textOf(entry);
                parts.charge(ENTRY_BYTES + 2L * text.length());
                if (entry.child("r").isEmpty()) {
                    indexes.putIfAbsent(text, values.size());
                }
                if (entry.is("si")) {
                    values.add(Value.of(text));
                }
            }
        } catch (IOException | XMLStreamException e) {
            throw NotUpdatableException.damaged(name, e);
        }
    }

    /** Reads a string that may consist of formatted runs. */
    static String textOf(Xml string) {
        return decoded(string.children()
                .flatMap(child -> child.is("r") ? child.children() : Stream.of(child))
                .filter(child -> child.is("t"))
                .map(Xml::text)
                .collect(Collectors.joining()));
    }

    static String decoded(String text) {
        return !text.contains("_x")
                ? text
                : ESCAPE.matcher(text)
                        .replaceAll(found -> Matcher
                                .quoteReplacement(String.valueOf((char) Integer.parseInt(found.group(1), 16))));
    }

    static Xml element(String text) {
        return new Xml("t").set("xml:space", "preserve")
                .text(NEEDS_ESCAPE.matcher(text)
                        .replaceAll(found -> "_x%04X_".formatted((int) found.group().charAt(0))));
    }

    Value get(int index) {
        return values.get(index);
    }

    int indexOf(Value text) {
        return indexes.computeIfAbsent(text.text(), _ -> {
            parts.replace(name, this::write);
            values.add(text);
            return values.size() - 1;
        });
    }

    /** Empties the shared strings that are not used. No cell may get a text afterwards. */
    void keepOnly(BitSet used) {
        erased.set(0, stored);
        erased.andNot(used);
        if (!erased.isEmpty()) {
            parts.replace(name, this::write);
        }
    }

    private void write(Writer out) throws IOException {
        if (stored == 0) {
            new Xml("sst").set("xmlns", Parts.MAIN).writeStartTag(out);
        } else {
            copyStored(out);
        }
        for (var value : values.subList(stored, values.size())) {
            new Xml("si").add(element(value.text())).write(out);
        }
        out.write("</sst>");
    }

    private void copyStored(Writer out) throws IOException {
        try (var in = parts.open(name)) {
            var reader = Xml.reader(in);
            var root = Xml.startTag(reader);
            root.attributes().keySet().removeAll(List.of("count", "uniqueCount"));
            root.writeStartTag(out);
            for (int at = 0; at < stored; at++) {
                reader.nextTag();
                var entry = Xml.read(reader);
                (erased.get(at) ? new Xml("si").add(element("")) : entry).write(out);
            }
        } catch (XMLStreamException e) {
            throw NotUpdatableException.damaged(name, e);
        }
    }
}
