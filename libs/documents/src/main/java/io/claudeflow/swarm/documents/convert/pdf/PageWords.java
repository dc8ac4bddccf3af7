package io.claudeflow.swarm.documents.convert.pdf;

import io.claudeflow.swarm.documents.layout.PageLayout;
import io.claudeflow.swarm.documents.layout.Word;
import java.awt.geom.AffineTransform;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.font.PDType3Font;
import org.apache.pdfbox.text.TextPosition;

/**
 * Turns the glyphs of a page upright, and has them laid out. Text in another direction, such as a watermark or a note in the margin, follows the main text.
 *
 * @param letterSpacing the room that the file adds after a glyph, as a share of the font's size
 */
record PageWords(PDPage page, List<Rectangle2D> rules, ToDoubleFunction<TextPosition> letterSpacing) {
    private static final int DIRECTIONS = 24;
    /** A wider spacing is how some programs get from one word or column to the next. */
    private static final double MAX_LETTER_SPACING = 0.4;
    private static final double ENTRY_SIZE = 9;
    /** The boxes and ticks of the font Wingdings, by their codes. */
    private static final Map<Integer, String> WINGDINGS = Map.of(0x6F, "☐", 0x70, "☐", 0x71, "☐", 0x72, "☐", 0xA8, "☐",
            0x78, "☒", 0xFD, "☒",
            0xFE, "☑", 0xFB, "✗", 0xFC, "✓");
    private static final Map<Integer, String> WINGDINGS_2 = Map.of(0xA3, "☐", 0x51, "☒", 0x53, "☒", 0x54, "☒", 0x52,
            "☑", 0x4F, "✗", 0x50, "✓");

    /** The main text is the first. */
    List<PlacedGlyphs> byDirection(List<TextPosition> glyphs, List<BoxedText> entries) {
        var visible = page.getCropBox().createRetranslatedRectangle();
        var byDirection = new TreeMap<Integer, List<TextPosition>>();
        float width = visible.getWidth();
        float height = visible.getHeight();
        for (var glyph : glyphs) {
            var matrix = glyph.getTextMatrix();
            if (isWithin(matrix.getTranslateX(), matrix.getTranslateY(), width, height)
                    || isWithin(glyph.getEndX(), glyph.getEndY(), width, height)) {
                byDirection
                        .computeIfAbsent(Math.floorMod(Math.round(angle(glyph) / Math.TAU * DIRECTIONS), DIRECTIONS),
                                _ -> new ArrayList<>())
                        .add(glyph);
            }
        }
        if (byDirection.isEmpty()) {
            return List.of(layOut(List.of(), entries, Math.toRadians(page.getRotation())));
        }
        var texts = new ArrayList<PlacedGlyphs>();
        for (var group : byDirection.values().stream().sorted(Comparator.comparingInt(same -> -same.size())).toList()) {
            texts.add(layOut(group, texts.isEmpty() ? entries : List.of(), medianAngle(group)));
        }
        return texts;
    }

    private static boolean isWithin(float x, float y, float width, float height) {
        return x >= 0 && x <= width && y >= 0 && y <= height;
    }

    /** The text of a scan is often slightly skewed. */
    private static double medianAngle(List<TextPosition> glyphs) {
        var angles = new double[glyphs.size()];
        Arrays.setAll(angles, at -> angle(glyphs.get(at)));
        Arrays.sort(angles);
        return angles[angles.length / 2];
    }

    private static double angle(TextPosition glyph) {
        var matrix = glyph.getTextMatrix();
        return Math.atan2(matrix.getShearY(), matrix.getScaleX()) - (glyph.getFont().isVertical() ? Math.PI / 2 : 0);
    }

    private PlacedGlyphs layOut(List<TextPosition> glyphs, List<BoxedText> entries, double angle) {
        var upright = AffineTransform.getScaleInstance(1, -1);
        upright.rotate(-angle);
        var words = new ArrayList<Word>(glyphs.size());
        var texts = texts(glyphs);
        for (int at = 0; at < glyphs.size(); at++) {
            var text = texts.get(at);
            if (!text.isBlank()) {
                // A glyph without text is a further part of a ligature.
                int last = at;
                while (last + 1 < glyphs.size() && texts.get(last + 1).isEmpty()
                        && follows(glyphs.get(last), glyphs.get(last + 1))) {
                    last++;
                }
                words.add(word(text, glyphs.get(at), glyphs.get(last), upright, isSpacedOut(glyphs, at),
                        last + 1 < glyphs.size() && texts.get(last + 1).equals(" ")));
            }
        }
        // PDFBox gives the positions of glyphs from the corner of the visible page.
        upright.translate(-page.getCropBox().getLowerLeftX(), -page.getCropBox().getLowerLeftY());
        var layout = PageLayout.of(words, entries.stream()
                .flatMap(entry -> lines(entry.text(), upright.createTransformedShape(entry.box()).getBounds2D(), words))
                .toList(), rules.stream().map(rule -> upright.createTransformedShape(rule).getBounds2D()).toList());
        return new PlacedGlyphs(layout, angle);
    }

    private static boolean follows(TextPosition glyph, TextPosition next) {
        var matrix = next.getTextMatrix();
        return Point2D.distance(glyph.getEndX(), glyph.getEndY(), matrix.getTranslateX(), matrix.getTranslateY()) < Math
                .abs(matrix.getScalingFactorY());
    }

    /** Whether the glyph is one of at least four with the same spacing, as in a heading with spaced letters. */
    private boolean isSpacedOut(List<TextPosition> glyphs, int at) {
        double spacing = letterSpacing.applyAsDouble(glyphs.get(at));
        return spacing > 0.1 && spacing < MAX_LETTER_SPACING
                && glyphs.subList(Math.max(0, at - 3), Math.min(glyphs.size(), at + 4))
                        .stream()
                        .filter(other -> letterSpacing.applyAsDouble(other) == spacing)
                        .count() >= 4;
    }

    private Word word(String text, TextPosition first, TextPosition last, AffineTransform upright, boolean spacedOut,
            boolean spaceAfter) {
        var matrix = first.getTextMatrix();
        double[] ends = {matrix.getTranslateX(), matrix.getTranslateY(), last.getEndX(), last.getEndY()};
        upright.transform(ends, 0, ends, 0, 2);
        double width = Math.max(0, ends[2] - ends[0]);
        double size = Math.abs(matrix.getScalingFactorY());
        if (first.getFont() instanceof PDType3Font font) {
            // Such a font has a scale of its own, and a glyph is about half as wide as the font's size.
            double scale = Math.abs(2 * font.getAverageFontWidth() * font.getFontMatrix().getScaleX());
            size *= scale > 0 && (scale < 0.5 || scale > 2) ? scale : 1;
        }
        size = size > 1 ? size : 1;
        return new Word(text, ends[0], ends[0] + width + (spacedOut ? letterSpacing.applyAsDouble(first) * size : 0),
                ends[1], size, spaceAfter);
    }

    /** Empty if it is another font, or neither a box nor a tick. */
    static Optional<String> ofWingdings(String font, int code) {
        return isWingdings(font)
                ? Optional.ofNullable((font.endsWith("2") ? WINGDINGS_2 : WINGDINGS).get(code & 0xFF))
                : Optional.empty();
    }

    /** Looking up the name of a font is slow, and most glyphs have the font of the one before them. */
    private static List<String> texts(List<TextPosition> glyphs) {
        var texts = new ArrayList<String>(glyphs.size());
        var wingdings = "";
        for (int at = 0; at < glyphs.size(); at++) {
            var font = glyphs.get(at).getFont();
            if (at == 0 || !font.equals(glyphs.get(at - 1).getFont())) {
                var name = String.valueOf(font.getName());
                wingdings = isWingdings(name) ? name : "";
            }
            texts.add(unicode(glyphs.get(at), wingdings));
        }
        return texts;
    }

    private static boolean isWingdings(String font) {
        return font.contains("Wingdings") && !font.endsWith("3");
    }

    /** @param wingdings the name of the glyph's font; empty: that font has no boxes and ticks */
    private static String unicode(TextPosition glyph, String wingdings) {
        var text = glyph.getUnicode();
        if (text.isEmpty()) {
            return text;
        }
        char first = text.charAt(0);
        if (!wingdings.isEmpty() && (first < 0x100 || first >> 8 == 0xF0)) {
            return ofWingdings(wingdings, first).orElse(text);
        } else if (text.length() == 1 && (Character.isSpaceChar(first) || Character.isISOControl(first))) {
            return " ";
        } else if (text.equals("\u00AD")) {
            // A soft hyphen that is drawn is a hyphen, or a minus sign.
            return glyph.getWidthDirAdj() > 0 ? "-" : "";
        } else if (text.length() == 1 && first < 0xFB00) {
            return text;
        }
        // These are ligatures, and the forms of Arabic letters.
        return PageLayout.reorder(Normalizer.normalize(text,
                first >= 0xFB00 && first <= 0xFEFF ? Normalizer.Form.NFKC : Normalizer.Form.NFC));
    }

    /** The first line is put on the line of the nearest text beside the box, which is usually its label. */
    private static Stream<Word> lines(String text, Rectangle2D box, List<Word> glyphs) {
        var lines = text.lines().filter(line -> !line.isBlank()).map(String::strip).toList();
        double height = Math.min(box.getHeight() / lines.size(), 3 * ENTRY_SIZE);
        double middle = box.getMinY() + height / 2 + ENTRY_SIZE / 3;
        double baseline = glyphs.stream()
                .filter(glyph -> Math.abs(glyph.baseline() - middle) < Math.max(height, ENTRY_SIZE) / 2)
                .min(Comparator.comparingDouble(
                        glyph -> Math.abs(glyph.left() - box.getMinX()) + 3 * Math.abs(glyph.baseline() - middle)))
                .map(Word::baseline)
                .orElse(middle);
        double left = box.getMinX() + 2;
        return IntStream.range(0, lines.size())
                .mapToObj(at -> new Word(PageLayout.reorder(lines.get(at)), left,
                        Math.min(box.getMaxX(), left + lines.get(at).length() * ENTRY_SIZE / 2),
                        baseline + at * Math.min(height, ENTRY_SIZE), ENTRY_SIZE, true));
    }
}
