package io.claudeflow.swarm.documents.convert.pdf;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.pdfbox.pdmodel.font.PDType3Font;
import org.apache.pdfbox.pdmodel.graphics.state.PDGraphicsState;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;
import org.apache.pdfbox.text.TextPosition;

/**
 * Finds the words that a page has but does not show. They are outside the clip, in a hidden layer, tiny, not painted, in the colour of their
 * background, or under a rectangle. In doubt a word is shown, and so is all of a word of which one letter is. The invisible text of a scan is kept.
 */
final class UnshownText {
    private static final double MIN_POINTS = 1;
    /** The height of a capital letter, and the least width that is assumed for a glyph, as shares of the font's size. */
    private static final double HEIGHT = 0.7;
    private static final double MIN_WIDTH = 0.2;
    /** The most that a channel of two colours may differ if they look the same. */
    private static final int SAME_COLOUR = 3;

    private final Rectangle2D page;
    private final PagePaint paint;
    private final Map<TextPosition, Glyph> glyphs = new IdentityHashMap<>();

    private enum Ink {
        /** Whatever else the page has, the glyph cannot be seen. */
        OUT_OF_SIGHT,
        NONE,
        PAINTED
    }

    /** @param areasBefore how many areas were painted before it */
    private record Glyph(Rectangle2D box, Ink ink, int colour, int areasBefore) {}

    /** @param unshown the words that were left out */
    record Sorted(List<TextPosition> shown, List<String> unshown) {}

    UnshownText(Rectangle2D page, PagePaint paint) {
        this.page = page;
        this.paint = paint;
    }

    void observe(TextPosition glyph, PDGraphicsState state, boolean inHiddenLayer) {
        var box = box(glyph);
        var mode = state.getTextState().getRenderingMode();
        // Such a font has a scale and colours of its own.
        boolean drawn = glyph.getFont() instanceof PDType3Font;
        boolean stroked = mode.isStroke() && state.getAlphaConstant() > 0;
        var ink = inHiddenLayer || !drawn && Math.max(box.getWidth(), box.getHeight()) < HEIGHT * MIN_POINTS
                || !box.isEmpty() && isClipped(box, state)
                        ? Ink.OUT_OF_SIGHT
                        : stroked || mode.isClip() || mode.isFill() && state.getNonStrokeAlphaConstant() > 0
                                ? Ink.PAINTED
                                : Ink.NONE;
        boolean plain = mode == RenderingMode.FILL && !drawn && PagePaint.isOpaque(state);
        glyphs.put(glyph, new Glyph(box, ink, plain ? PagePaint.colour(state) : PagePaint.UNKNOWN_COLOUR,
                paint.areas().size()));
    }

    /** The methods that run for each glyph use no streams, which would take a tenth of the time for a page. */
    private static boolean isClipped(Rectangle2D box, PDGraphicsState state) {
        for (var clip : state.getCurrentClippingPaths()) {
            if (!clip.intersects(box)) {
                return true;
            }
        }
        return false;
    }

    /** PDFBox gives the positions of glyphs from the corner of the visible page. */
    private Rectangle2D box(TextPosition glyph) {
        var matrix = glyph.getTextMatrix();
        var box = new Rectangle2D.Double(matrix.getTranslateX(), matrix.getTranslateY(), 0, 0);
        box.add(glyph.getEndX(), glyph.getEndY());
        box.add(matrix.transformPoint((float) MIN_WIDTH, (float) HEIGHT));
        box.x += page.getX();
        box.y += page.getY();
        return box;
    }

    /** Call it when the whole page is painted, with the glyphs in the order in which they were drawn. */
    Sorted sort(List<TextPosition> all) {
        var sorted = new Sorted(new ArrayList<>(all.size()), new ArrayList<>());
        for (int from = 0, to = 1; from < all.size(); from = to++) {
            while (to < all.size() && continuesWord(all.get(to - 1), all.get(to))) {
                to++;
            }
            if (isAnyShown(all, from, to)) {
                for (int at = from; at < to; at++) {
                    sorted.shown().add(all.get(at));
                }
            } else {
                sorted.unshown()
                        .add(all.subList(from, to)
                                .stream()
                                .map(TextPosition::getUnicode)
                                .collect(Collectors.joining()));
            }
        }
        return sorted;
    }

    private boolean isAnyShown(List<TextPosition> all, int from, int to) {
        for (int at = from; at < to; at++) {
            var glyph = glyphs.get(all.get(at));
            if (glyph == null || isShown(glyph)) {
                return true;
            }
        }
        return false;
    }

    private boolean continuesWord(TextPosition last, TextPosition next) {
        var matrix = next.getTextMatrix();
        return !isSpace(last) && !isSpace(next)
                && Point2D.distance(last.getEndX(), last.getEndY(), matrix.getTranslateX(),
                        matrix.getTranslateY()) <= MIN_WIDTH * Math.abs(matrix.getScalingFactorY());
    }

    private static boolean isSpace(TextPosition glyph) {
        return glyph.getUnicode().length() == 1 && Character.isSpaceChar(glyph.getUnicode().charAt(0));
    }

    private boolean isShown(Glyph glyph) {
        // What lies beside the page is left out later, and is worth no warning.
        if (!page.intersects(glyph.box())) {
            return true;
        } else if (glyph.ink() == Ink.OUT_OF_SIGHT || !paint.isComplete()) {
            return glyph.ink() != Ink.OUT_OF_SIGHT;
        }
        var areas = paint.areas();
        for (int at = areas.size() - 1; at >= 0; at--) {
            var area = areas.get(at);
            if (!area.box().intersects(glyph.box())) {
                continue;
            }
            boolean covered = area.kind() == PagePaint.Kind.COVER && area.box().contains(glyph.box());
            boolean painted = glyph.ink() == Ink.PAINTED;
            if (area.kind() == PagePaint.Kind.PICTURE) {
                return true;
            } else if (covered) {
                return painted && at < glyph.areasBefore() && !looksSame(glyph.colour(), area.colour());
            } else if (painted && at < glyph.areasBefore()
                    && (area.kind() == PagePaint.Kind.OTHER || !looksSame(glyph.colour(), area.colour()))) {
                return true;
            }
        }
        return glyph.ink() == Ink.PAINTED && !looksSame(glyph.colour(), PagePaint.WHITE);
    }

    private static boolean looksSame(int one, int other) {
        for (int shift = 0; shift < 24; shift += 8) {
            if (Math.abs((one >> shift & 0xFF) - (other >> shift & 0xFF)) > SAME_COLOUR) {
                return false;
            }
        }
        return one != PagePaint.UNKNOWN_COLOUR && other != PagePaint.UNKNOWN_COLOUR;
    }
}
