package io.claudeflow.swarm.tables.xlsx;

import io.claudeflow.swarm.documents.sheet.CellValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.poi.ss.usermodel.BuiltinFormats;

/** The styles of a workbook's cells, by their indexes. A style is never changed. Instead, a cell gets another style that differs in one property. */
public final class Styles {
    static final String BLANK = """
            <styleSheet xmlns="%s"><fonts count="1"><font><sz val="11"/><name val="Calibri"/><family val="2"/></font></fonts>\
            <fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>\
            <borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>\
            <cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>\
            <cellXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/></cellXfs>\
            <cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>"""
            .formatted(Parts.MAIN);

    private final Xml root;
    private final List<Xml> styles;
    private final Map<Integer, String> formats = new HashMap<>();
    private final Map<Integer, String> fills = new HashMap<>();
    private final Map<Change, Integer> derived = new HashMap<>();

    private record Change(int style, String aspect, String value) {}

    Styles(Xml root) {
        this.root = root;
        styles = new ArrayList<>(root.ensure("cellXfs").children("xf"));
        root.child("numFmts")
                .ifPresent(all -> all.children()
                        .forEach(one -> formats.put(one.number("numFmtId", 0), one.get("formatCode"))));
    }

    /** Returns Excel's code, such as {@code #,##0}. */
    public String format(int style) {
        int id = styles.get(style).number("numFmtId", 0);
        var code = formats.getOrDefault(id, Objects.toString(BuiltinFormats.getBuiltinFormat(id), CellValue.GENERAL));
        if (code.startsWith("reserved-")) {
            // These built-in formats are East Asian date formats.
            return "yyyy-mm-dd";
        }
        return code.equalsIgnoreCase(CellValue.GENERAL) ? CellValue.GENERAL : code;
    }

    /** Returns the colour as RRGGBB, an empty text for none, and a question mark for a pattern or a colour of the theme. */
    public String fill(int style) {
        return fills.computeIfAbsent(style, _ -> {
            var fill = root.ensure("fills").children("fill").get(styles.get(style).number("fillId", 0));
            var pattern = fill.child("patternFill").map(one -> one.get("patternType")).orElse("gradient");
            return pattern.isEmpty() || pattern.equals("none")
                    ? ""
                    : fill.all("fgColor")
                            .stream()
                            .map(colour -> colour.get("rgb").toUpperCase(Locale.ROOT))
                            .filter(argb -> argb.length() == 8)
                            .map(argb -> argb.substring(2))
                            .findFirst()
                            .orElse("?");
        });
    }

    /** @param colour as RRGGBB; empty: none */
    public int withFill(int style, String colour) {
        return fill(style).equals(colour)
                ? style
                : derive(new Change(style, "applyFill", colour), changed -> changed.set("fillId", colour.isEmpty()
                        ? 0
                        : indexIn("fills", new Xml("fill").add(new Xml("patternFill").set("patternType", "solid")
                                .add(new Xml("fgColor").set("rgb", "FF" + colour))))));
    }

    public int withFormat(int style, String code) {
        return format(style).equals(code)
                ? style
                : derive(new Change(style, "applyNumberFormat", code),
                        changed -> changed.set("numFmtId", formatId(code)));
    }

    public int bold() {
        return derive(new Change(0, "applyFont", "bold"), changed -> {
            var font = root.ensure("fonts").children("font").get(changed.number("fontId", 0)).copy();
            font.ensure("b", "i", "sz", "color", "name").attributes().clear();
            changed.set("fontId", indexIn("fonts", font));
        });
    }

    private int derive(Change change, Consumer<Xml> edit) {
        return derived.computeIfAbsent(change, _ -> {
            var changed = styles.get(change.style()).copy().set(change.aspect(), 1);
            edit.accept(changed);
            int index = indexIn("cellXfs", changed);
            if (index == styles.size()) {
                styles.add(changed);
            }
            return index;
        });
    }

    /** Adds the element to the list unless the list has an equal element, and returns its index. */
    private int indexIn(String list, Xml element) {
        var parent = root.ensure(list);
        var known = parent.children().toList();
        for (int at = 0; at < known.size(); at++) {
            if (known.get(at).attributes().equals(element.attributes())
                    && known.get(at).children().toList().toString().equals(element.children().toList().toString())) {
                return at;
            }
        }
        parent.add(element).set("count", known.size() + 1);
        return known.size();
    }

    private int formatId(String code) {
        for (var format : formats.entrySet()) {
            if (format.getValue().equals(code)) {
                return format.getKey();
            }
        }
        int builtIn = BuiltinFormats.getBuiltinFormat(code);
        if (builtIn >= 0 && !formats.containsKey(builtIn)) {
            return builtIn;
        }
        int id = formats.keySet().stream().reduce(BuiltinFormats.FIRST_USER_DEFINED_FORMAT_INDEX - 1, Math::max) + 1;
        formats.put(id, code);
        root.ensure("numFmts", "fonts")
                .add(new Xml("numFmt").set("numFmtId", id).set("formatCode", code))
                .set("count", formats.size());
        return id;
    }
}
