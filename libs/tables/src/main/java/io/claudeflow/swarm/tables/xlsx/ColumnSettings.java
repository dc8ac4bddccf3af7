package io.claudeflow.swarm.tables.xlsx;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The widths and styles of the columns of a {@link Grid}. The file has them for ranges of columns, which it counts from 1. */
final class ColumnSettings {
    private final Xml frame;
    /** The ranges of columns, by the number of their first column. */
    private final NavigableMap<Integer, Xml> ranges = new TreeMap<>();
    private boolean changed;

    ColumnSettings(Xml frame) {
        this.frame = frame;
        frame.child("cols").ifPresent(all -> all.children("col").forEach(this::add));
    }

    private void add(Xml range) {
        if (range.number("min", 0) <= range.number("max", 0)) {
            ranges.put(range.number("min", 0), range);
        }
    }

    private Optional<Xml> around(int column) {
        return Optional.ofNullable(ranges.floorEntry(column + 1))
                .map(Map.Entry::getValue)
                .filter(range -> column + 1 <= range.number("max", 0));
    }

    int style(int column) {
        return around(column).map(range -> range.number("style", 0)).orElse(0);
    }

    void set(int column, int width, boolean hidden) {
        var own = new Xml("col");
        around(column).ifPresent(range -> {
            own.attributes().putAll(range.attributes());
            add(range.copy().set("min", column + 2));
            add(range.set("max", column));
        });
        add(own.set("min", column + 1)
                .set("max", column + 1)
                .set("width", width)
                .set("customWidth", 1)
                .set("hidden", hidden ? 1 : 0));
        changed = true;
    }

    /** Puts the changes into the sheet. */
    void save() {
        if (changed) {
            var all = frame.ensure("cols", "sheetData");
            all.remove(_ -> true);
            ranges.values().forEach(all::add);
        }
    }
}
