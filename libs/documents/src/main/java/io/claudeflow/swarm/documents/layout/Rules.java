package io.claudeflow.swarm.documents.layout;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The straight lines of a page. They strike text out, and separate the cells of a narrow table. */
final class Rules {
    /** A line strikes text out between these heights above the baseline, as shares of the font's size. */
    private static final double MIN_HEIGHT = 0.18;
    private static final double MAX_HEIGHT = 0.45;
    /** Such a line is at most a space longer than its text. A line of a table or a chart that happens to cross text is longer. */
    private static final double MAX_OVERHANG = 0.4;
    private static final String STRUCK_OUT = "~~";

    private final NavigableMap<Double, List<Rectangle2D>> horizontal = new TreeMap<>();
    private final NavigableMap<Double, List<Rectangle2D>> vertical = new TreeMap<>();

    Rules(List<Rectangle2D> lines) {
        for (var line : lines) {
            boolean flat = line.getWidth() > line.getHeight();
            (flat ? horizontal : vertical)
                    .computeIfAbsent(flat ? line.getCenterY() : line.getCenterX(), _ -> new ArrayList<>())
                    .add(line);
        }
    }

    /** Marks the glyphs that are struck out, as Markdown does, and those that a border follows. They are in the order in which they are drawn. */
    void mark(List<Word> glyphs) {
        int from = 0;
        while (from < glyphs.size() && !horizontal.isEmpty()) {
            int to = endOfStruckText(glyphs, from);
            if (to > from) {
                glyphs.set(from, glyphs.get(from).withText(STRUCK_OUT + glyphs.get(from).text()));
                glyphs.set(to - 1, glyphs.get(to - 1).withText(glyphs.get(to - 1).text() + STRUCK_OUT));
            }
            from = Math.max(to, from + 1);
        }
        for (int at = 0; at + 1 < glyphs.size() && !vertical.isEmpty(); at++) {
            if (hasBorder(glyphs.get(at), glyphs.get(at + 1))) {
                glyphs.set(at, glyphs.get(at).beforeBorder());
            }
        }
    }

    /** Returns {@code from} if no such text begins there. */
    private int endOfStruckText(List<Word> glyphs, int from) {
        var first = glyphs.get(from);
        double overhang = MAX_OVERHANG * first.size();
        double top = first.baseline() - MAX_HEIGHT * first.size();
        double bottom = first.baseline() - MIN_HEIGHT * first.size();
        var next = horizontal.ceilingKey(top);
        if (next == null || next > bottom) {
            return from;
        }
        for (var lines : horizontal.subMap(top, bottom).values()) {
            for (var line : lines) {
                if (Math.abs(line.getMinX() - first.left()) < overhang && covers(line, first)) {
                    int to = from + 1;
                    while (to < glyphs.size() && covers(line, glyphs.get(to)) && first.sharesLine(glyphs.get(to))) {
                        to++;
                    }
                    if (Math.abs(line.getMaxX() - glyphs.get(to - 1).right()) < overhang) {
                        return to;
                    }
                }
            }
        }
        return from;
    }

    private static boolean covers(Rectangle2D line, Word glyph) {
        double middle = (glyph.left() + glyph.right()) / 2;
        return line.getMinX() < middle && middle < line.getMaxX();
    }

    private boolean hasBorder(Word glyph, Word next) {
        double gap = glyph.gapTo(next);
        return !glyph.spaceAfter() && gap > 0 && gap < 1 && !glyph.touches(next)
                && vertical.subMap(glyph.right(), next.left())
                        .values()
                        .stream()
                        .flatMap(List::stream)
                        .anyMatch(line -> line.getMinY() < glyph.baseline() - glyph.size() / 2
                                && line.getMaxY() > glyph.baseline());
    }
}
