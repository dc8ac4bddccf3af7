package io.claudeflow.swarm.documents.layout;

import java.awt.geom.Rectangle2D;
import java.text.Bidi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the text of a page with spaces that keep its columns aligned. */
public final class PageLayout {
    /** The width of a space that fills a gap, as a share of the font's size. It is more than a letter's, which saves tokens. */
    private static final double SPACE_WIDTH = 0.6;
    private static final double MIN_SPACE_POINTS = 2;
    private static final int MIN_SPACES_BETWEEN_CELLS = 2;
    /** Lines that are further apart than this multiple of the font's size get an empty line between them. */
    private static final double PARAGRAPH_DISTANCE = 2;

    private final List<List<Line>> blocks;

    private record Placed(Word cell, StringBuilder line) {}

    private record End(double right, int column) {}

    private PageLayout(List<List<Line>> blocks) {
        this.blocks = blocks;
    }

    /**
     * @param glyphs in the order in which they are drawn, without spaces
     * @param entries what was filled in, such as the values of a form's fields
     * @param rules the horizontal and the vertical lines
     */
    public static PageLayout of(List<Word> glyphs, List<Word> entries, List<Rectangle2D> rules) {
        var distinct = new ArrayList<Word>(glyphs.size());
        for (var glyph : glyphs) {
            if (!distinct.isEmpty() && glyph.repeats(distinct.getLast())) {
                distinct.removeLast();
            }
            distinct.add(glyph);
        }
        new Rules(rules).mark(distinct);
        SpacedLetters.closeGaps(distinct);
        // A value may be written on a row of underscores, and belongs before the next label.
        var words = new ArrayList<>(Word.joinWhere(distinct,
                (glyph, next) -> glyph.touches(next) && (!glyph.text().equals("_") || next.text().equals("_")), ""));
        words.addAll(entries);
        return new PageLayout(ProseColumns.blocks(Line.of(words)));
    }

    public String text() {
        return blocks.stream().map(PageLayout::aligned).collect(Collectors.joining("\n\n"));
    }

    /** Returns where each character of the {@link #text} stands, in the same order. The blanks between cells and lines are left out. */
    public Stream<Word> characters() {
        return blocks.stream()
                .flatMap(List::stream)
                .flatMap(line -> line.cells().stream())
                .flatMap(PageLayout::inReadingOrder);
    }

    private static Stream<Word> inReadingOrder(Word cell) {
        var characters = cell.characters().toArray(Word[]::new);
        if (needsReordering(cell.text())) {
            var bidi = bidi(cell.text());
            var levels = new byte[characters.length];
            for (int at = 0; at < levels.length; at++) {
                levels[at] = (byte) bidi.getLevelAt(at);
            }
            Bidi.reorderVisually(levels, 0, characters, 0, levels.length);
        }
        return Stream.of(characters);
    }

    /**
     * Goes through all cells from left to right. Each begins after every cell that ends to its left, on whichever line. So a long text moves a whole
     * column, and never pushes a single amount under the next heading.
     */
    private static String aligned(List<Line> lines) {
        var texts = new ArrayList<StringBuilder>();
        var cells = new ArrayList<Placed>();
        var previous = lines.getFirst();
        for (var line : lines) {
            if (line.baseline() - previous.baseline() > PARAGRAPH_DISTANCE * Math.max(line.size(), previous.size())) {
                texts.add(new StringBuilder());
            }
            texts.add(new StringBuilder());
            line.cells().forEach(cell -> cells.add(new Placed(cell, texts.getLast())));
            previous = line;
        }
        cells.sort(Comparator.comparingDouble(placed -> placed.cell().left()));
        double space = Math.max(MIN_SPACE_POINTS,
                SPACE_WIDTH * Word.medianSize(cells.stream().map(Placed::cell).toList()));
        var ends = new PriorityQueue<>(Comparator.comparingDouble(End::right));
        double left = cells.getFirst().cell().left();
        double column = 0;
        for (var placed : cells) {
            column += (placed.cell().left() - left) / space;
            left = placed.cell().left();
            while (!ends.isEmpty() && ends.element().right() + space / 2 <= left) {
                column = Math.max(column, ends.remove().column() + MIN_SPACES_BETWEEN_CELLS);
            }
            var line = placed.line();
            line.repeat(' ',
                    Math.max(line.isEmpty() ? 0 : MIN_SPACES_BETWEEN_CELLS, (int) Math.round(column) - line.length()))
                    .append(reorder(placed.cell().text()));
            ends.add(new End(placed.cell().right(), line.length()));
        }
        return String.join("\n", texts);
    }

    /** Converts between the order in which Arabic or Hebrew text stands, and that in which it is read. Other text stays as it is. */
    public static String reorder(String text) {
        if (!needsReordering(text)) {
            return text;
        }
        var bidi = bidi(text);
        // Some programs store the bracket that is meant, and others the one that is seen.
        var mirrored = reorder(text, bidi, true);
        var plain = reorder(text, bidi, false);
        return opensFirst(plain) && !opensFirst(mirrored) ? plain : mirrored;
    }

    private static boolean needsReordering(String text) {
        return Bidi.requiresBidi(text.toCharArray(), 0, text.length());
    }

    private static Bidi bidi(String text) {
        long leftToRight = text.codePoints()
                .filter(letter -> Character.getDirectionality(letter) == Character.DIRECTIONALITY_LEFT_TO_RIGHT)
                .count();
        return new Bidi(text,
                2 * leftToRight > text.codePoints().filter(Character::isLetter).count()
                        ? Bidi.DIRECTION_LEFT_TO_RIGHT
                        : Bidi.DIRECTION_RIGHT_TO_LEFT);
    }

    private static boolean opensFirst(String text) {
        return text.contains("(") && text.indexOf('(') < text.indexOf(')');
    }

    private static String reorder(String text, Bidi bidi, boolean mirror) {
        var levels = new byte[bidi.getRunCount()];
        var runs = new String[levels.length];
        for (int at = 0; at < runs.length; at++) {
            levels[at] = (byte) bidi.getRunLevel(at);
            var run = text.substring(bidi.getRunStart(at), bidi.getRunLimit(at));
            runs[at] = levels[at] % 2 == 0 ? run : mirror ? mirrored(run) : new StringBuilder(run).reverse().toString();
        }
        Bidi.reorderVisually(levels, 0, runs, 0, runs.length);
        return String.join("", runs);
    }

    private static String mirrored(String run) {
        var text = new StringBuilder(run).reverse();
        for (int at = 0; at < text.length(); at++) {
            int bracket = "()[]{}<>".indexOf(text.charAt(at));
            if (bracket >= 0) {
                text.setCharAt(at, ")(][}{><".charAt(bracket));
            }
        }
        return text.toString();
    }
}
