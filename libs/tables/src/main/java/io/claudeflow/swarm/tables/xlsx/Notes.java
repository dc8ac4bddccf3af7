package io.claudeflow.swarm.tables.xlsx;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The notes of a sheet. Each has a text (ECMA-376, part 1, 18.7), and a box in VML, without which Excel does not show it. */
public final class Notes {
    private static final String AUTHOR = "swarm";
    /** A drawing reserves the IDs of its shapes in blocks of this size, beginning with block 1. */
    private static final int BLOCK_IDS = 1_024;
    private static final int BOX_COLUMNS = 4;
    private static final int BOX_ROWS = 6;
    private static final String DRAWING = """
            <xml xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office" \
            xmlns:x="urn:schemas-microsoft-com:office:excel"><o:shapelayout v:ext="edit"><o:idmap v:ext="edit" data=""/></o:shapelayout>\
            <v:shapetype id="_x0000_t202" coordsize="21600,21600" o:spt="202" path="m,l,21600r21600,l21600,xe">\
            <v:stroke joinstyle="miter"/><v:path gradientshapeok="t" o:connecttype="rect"/></v:shapetype>\
            <v:shape type="#_x0000_t202" fillcolor="#ffffe1" o:insetmode="auto" \
            style="position:absolute;width:240pt;height:90pt;visibility:hidden"><v:textbox/>\
            <x:ClientData ObjectType="Note"><x:MoveWithCells/><x:SizeWithCells/><x:Anchor/><x:AutoFill>False</x:AutoFill>\
            <x:Row/><x:Column/></x:ClientData></v:shape></xml>""";

    private final Parts parts;
    private final String sheet;
    private final Xml frame;
    private NavigableMap<At, Xml> comments = new TreeMap<>(At.ORDER);
    private Map<At, Xml> boxes = new HashMap<>();
    private boolean changed;

    public record At(int row, int column) {
        private static final Comparator<At> ORDER = Comparator.comparingInt(At::row).thenComparingInt(At::column);
    }

    Notes(Parts parts, String sheet, Xml frame) {
        this.parts = parts;
        this.sheet = sheet;
        this.frame = frame;
        for (var part : parts.related(sheet, "comments")) {
            for (var comment : parts.tree(part).all("comment")) {
                var cell = References.Area.of("", comment.get("ref")).first();
                comments.put(new At(cell.row(), cell.column()), comment);
            }
        }
        drawing().ifPresent(drawing -> drawing.children()
                .filter(Notes::isNote)
                .forEach(box -> boxes.put(new At(number(box, "Row"), number(box, "Column")), box)));
    }

    private Optional<Xml> drawing() {
        return frame.child("legacyDrawing").flatMap(link -> parts.byId(sheet, link.relationship())).map(parts::tree);
    }

    private static boolean isNote(Xml shape) {
        return shape.child("ClientData").filter(data -> data.get("ObjectType").equals("Note")).isPresent();
    }

    private static int number(Xml box, String name) {
        return Integer.parseInt(box.ensure("ClientData").ensure(name).text().strip());
    }

    /** The cells that have a note, from the top. */
    public List<At> cells() {
        return List.copyOf(comments.keySet());
    }

    /** Returns the text of a cell's note; empty if the cell has none. */
    public String get(At cell) {
        var comment = comments.get(cell);
        return comment == null ? "" : SharedTexts.textOf(comment.ensure("text"));
    }

    /** An empty text removes the note. */
    public void set(At cell, String text) {
        if (!get(cell).equals(text)) {
            changed = true;
            if (text.isEmpty()) {
                comments.remove(cell);
            } else {
                comments.put(cell, new Xml("comment").add(new Xml("text").add(SharedTexts.element(text))));
            }
        }
    }

    void move(Growth growth) {
        var movedComments = new TreeMap<At, Xml>(At.ORDER);
        comments.forEach(
                (cell, comment) -> movedComments.put(new At(growth.moved(cell.row()), cell.column()), comment));
        var movedBoxes = new HashMap<At, Xml>();
        boxes.forEach((cell, box) -> movedBoxes.put(new At(growth.moved(cell.row()), cell.column()), box));
        changed |= !movedComments.keySet().equals(comments.keySet());
        comments = movedComments;
        boxes = movedBoxes;
    }

    /** @param firstBlock the first block of shape IDs, which differs for each sheet */
    void save(int firstBlock) {
        if (changed) {
            saveTexts();
            saveBoxes(firstBlock);
        }
    }

    private void saveTexts() {
        if (comments.isEmpty()) {
            parts.remove(sheet, "comments");
            return;
        } else if (parts.related(sheet, "comments").isEmpty()) {
            parts.add(sheet, "xl/comments%s.xml", "comments", "spreadsheetml.comments+xml",
                    new Xml("comments").set("xmlns", Parts.MAIN));
        }
        var root = parts.tree(parts.related(sheet, "comments").getFirst());
        var authors = root.ensure("authors", "commentList");
        if (authors.children().noneMatch(author -> author.text().equals(AUTHOR))) {
            authors.add(new Xml("author").text(AUTHOR));
        }
        var author = Integer.toString(authors.children().map(Xml::text).toList().indexOf(AUTHOR));
        var list = root.ensure("commentList");
        list.remove(_ -> true);
        comments.forEach((cell, comment) -> {
            comment.set("ref", Grid.address(cell.row(), cell.column()))
                    .attributes()
                    .putIfAbsent("authorId", author);
            list.add(comment);
        });
    }

    private void saveBoxes(int firstBlock) {
        var template = Xml.of(DRAWING);
        if (drawing().isEmpty()) {
            var id = parts.add(sheet, "xl/drawings/vmlDrawing%s.vml", "vmlDrawing", "vmlDrawing", template.copy());
            frame.ensure("legacyDrawing", "legacyDrawingHF", "drawingHF", "picture", "oleObjects", "controls",
                    "AlternateContent", "webPublishItems", "tableParts", "extLst").set("r:id", id);
            frame.attributes().putIfAbsent("xmlns:r", Parts.RELATIONSHIPS);
        }
        var drawing = drawing().orElseThrow();
        template.attributes().forEach(drawing.attributes()::putIfAbsent);
        drawing.remove(Notes::isNote);
        if (drawing.children("shapetype").stream().noneMatch(type -> type.get("id").equals("_x0000_t202"))) {
            drawing.add(template.ensure("shapetype"));
        }
        var taken = Stream.concat(drawing.children(), boxes.values().stream())
                .map(shape -> shape.get("id"))
                .collect(Collectors.toSet());
        int id = firstBlock * BLOCK_IDS;
        for (var cell : comments.keySet()) {
            var box = boxes.get(cell);
            if (box == null) {
                do {
                    id++;
                } while (taken.contains("_x0000_s" + id));
                box = template.ensure("shape").copy().set("id", "_x0000_s" + id);
                place(box, cell);
            } else if (number(box, "Row") != cell.row()) {
                place(box, cell);
            }
            drawing.add(box);
        }
        var blocks = IntStream.rangeClosed(firstBlock, id / BLOCK_IDS).mapToObj(Integer::toString).toList();
        drawing.all("idmap")
                .forEach(map -> map.set("data", Stream.concat(Stream.of(map.get("data").split(",")), blocks.stream())
                        .filter(block -> !block.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(","))));
    }

    private static void place(Xml box, At cell) {
        var data = box.ensure("ClientData");
        data.child("Anchor")
                .ifPresent(anchor -> anchor.text("%s, 15, %s, 2, %s, 15, %s, 2".formatted(cell.column() + 1, cell.row(),
                        cell.column() + BOX_COLUMNS, cell.row() + BOX_ROWS)));
        data.ensure("Row").text(Integer.toString(cell.row()));
        data.ensure("Column").text(Integer.toString(cell.column()));
    }
}
