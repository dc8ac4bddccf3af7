package io.claudeflow.swarm.tables.xlsx;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/** The files in a workbook's zip file, with their content types and relationships (ECMA-376, part 2). Their names have no leading slash. */
final class Parts {
    static final String MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    static final String RELATIONSHIPS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final String TYPES = "[Content_Types].xml";
    /** The heap that a byte of XML takes as a tree. */
    private static final int TREE_BYTES = 12;

    private final @Nullable ZipFile zip;
    private final Set<String> names = new LinkedHashSet<>(List.of(TYPES));
    private final Map<String, Xml> trees = new HashMap<>();
    private final Map<String, Content> replaced = new HashMap<>();
    private long heapLeft;

    interface Content {
        void write(Writer out) throws IOException;
    }

    /**
     * @param zip null if the workbook is new
     * @param heap how many bytes of the heap all parts that are read may take together
     */
    Parts(@Nullable ZipFile zip, long heap) {
        this.zip = zip;
        heapLeft = heap;
        if (zip != null) {
            zip.stream().filter(entry -> !entry.isDirectory()).forEach(entry -> names.add(entry.getName()));
        } else {
            put(TYPES, Xml.of("""
                    <Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">\
                    <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
                    <Default Extension="xml" ContentType="application/xml"/></Types>"""));
        }
    }

    /**
     * Counts bytes of the heap as taken, or as given back if the number is negative. The limit keeps a large workbook from exhausting the heap, which
     * would end the command.
     */
    void charge(long bytes) {
        heapLeft -= bytes;
        if (heapLeft < 0) {
            throw new NotUpdatableException(
                    "it is too large for this command's memory, which SWARM_JAVA_OPTS=-Xmx4g would raise");
        }
    }

    long heapLeft() {
        return heapLeft;
    }

    List<String> names() {
        return List.copyOf(names);
    }

    InputStream open(String name) throws IOException {
        var entry = zip == null ? null : zip.getEntry(name);
        if (zip == null || entry == null) {
            throw NotUpdatableException.damaged(name, null);
        }
        return zip.getInputStream(entry);
    }

    String text(String name, int heapPerByte) throws IOException {
        try (var in = open(name)) {
            var bytes = in.readNBytes(Math.clamp(heapLeft / heapPerByte + 1, 0, Integer.MAX_VALUE - 8));
            charge((long) bytes.length * heapPerByte);
            var text = new String(bytes, StandardCharsets.UTF_8);
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        }
    }

    /** Returns a part as a tree. All changes to the tree are written back into the file. */
    Xml tree(String name) {
        var tree = trees.get(name);
        if (tree == null) {
            try {
                var text = text(name, TREE_BYTES);
                // Excel writes the line breaks of a button's label as HTML.
                tree = Xml.parse(name.endsWith(".vml") ? text.replace("<br>", "<br/>") : text);
            } catch (IOException | XMLStreamException e) {
                throw NotUpdatableException.damaged(name, e);
            }
            put(name, tree);
        }
        return tree;
    }

    private void put(String name, Xml tree) {
        trees.put(name, tree);
        replace(name, tree::write);
    }

    void replace(String name, Content content) {
        names.add(name);
        replaced.put(name, content);
    }

    /**
     * Adds a part and a relationship to it, and returns the ID of the relationship.
     *
     * @param source the part that has the relationship; empty for the package itself
     * @param pattern the name, with %s in place of a number if there can be several
     * @param kind the last word of the relationship's type
     * @param type the content type, after {@code application/vnd.openxmlformats-officedocument.}
     */
    String add(String source, String pattern, String kind, String type, Xml tree) {
        var name = pattern.contains("%s") ? firstFree(pattern, names) : pattern;
        put(name, tree);
        tree(TYPES).remove(one -> one.get("PartName").equals("/" + name));
        tree(TYPES).add(new Xml("Override").set("PartName", "/" + name)
                .set("ContentType", "application/vnd.openxmlformats-officedocument." + type));
        if (!names.contains(relationshipsOf(source))) {
            put(relationshipsOf(source), new Xml("Relationships").set("xmlns",
                    "http://schemas.openxmlformats.org/package/2006/relationships"));
        }
        var id = firstFree("rId%s", relationships(source).stream().map(one -> one.get("Id")).toList());
        tree(relationshipsOf(source)).add(new Xml("Relationship").set("Id", id)
                .set("Type", RELATIONSHIPS + "/" + kind)
                .set("Target", Path.of("/" + folder(source)).relativize(Path.of("/" + name))));
        return id;
    }

    private static String firstFree(String pattern, Collection<String> taken) {
        int number = 1;
        while (taken.contains(pattern.formatted(number))) {
            number++;
        }
        return pattern.formatted(number);
    }

    void remove(String source, String kind) {
        for (var name : related(source, kind)) {
            names.remove(name);
            tree(TYPES).remove(one -> one.get("PartName").equals("/" + name));
            tree(relationshipsOf(source)).remove(one -> one.get("Type").endsWith("/" + kind));
        }
    }

    List<String> related(String source, String kind) {
        return relationships(source).stream()
                .filter(one -> one.get("Type").endsWith("/" + kind))
                .map(one -> target(source, one))
                .filter(names::contains)
                .toList();
    }

    Optional<String> byId(String source, String id) {
        return relationships(source).stream()
                .filter(one -> one.get("Id").equals(id))
                .map(one -> target(source, one))
                .findFirst();
    }

    private List<Xml> relationships(String source) {
        var name = relationshipsOf(source);
        return names.contains(name) ? tree(name).children("Relationship") : List.of();
    }

    private static String target(String source, Xml relationship) {
        return Path.of("/" + folder(source)).resolve(relationship.get("Target")).normalize().toString().substring(1);
    }

    private static String relationshipsOf(String source) {
        return folder(source) + "_rels/" + source.substring(folder(source).length()) + ".rels";
    }

    private static String folder(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /** Leaves the stream open. */
    void write(OutputStream out) throws IOException {
        var written = new ZipOutputStream(out);
        var xml = new BufferedWriter(new OutputStreamWriter(written, StandardCharsets.UTF_8));
        for (var name : names()) {
            written.putNextEntry(new ZipEntry(name));
            var content = replaced.get(name);
            if (content == null) {
                try (var in = open(name)) {
                    in.transferTo(written);
                }
            } else {
                xml.write(name.endsWith(".vml") ? "" : Xml.DECLARATION);
                content.write(xml);
                xml.flush();
            }
        }
        written.finish();
    }
}
