package io.claudeflow.swarm.documents.page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * What the text recognition has read in the picture that {@link io.claudeflow.swarm.documents.DocumentImage#render} gives. The components have the
 * names and the meanings of those in the neural service's answer, whose type this library does not know.
 *
 * @param width in pixels, like the height and the points
 * @param rotation how far the picture has to be turned clockwise to be upright: 0, 90, 180 or 270 degrees
 * @param pieces in the order of the text
 */
public record RecognizedText(int width, int height, int rotation, List<Piece> pieces) {
    private static final String NARROW = " .,:;'|!iIlj()[]/-";
    /** The width of a narrow character, as a share of the others. It is 1 on a till's receipt, and about 0.5 in most other print. */
    private static final double NARROW_WIDTH = 0.7;
    private static final double SMALL_LETTER_WIDTH = 0.9;
    private static final double IDEOGRAPH_WIDTH = 1.8;
    /** The place of a character within its piece is estimated, so its box is longer on both sides by this share of a character. */
    private static final double SLACK = 0.5;
    /** The box of a piece is longer than its text at both ends, by about this share of its height. */
    private static final double MARGIN = 0.15;

    /**
     * Words that stand close together in one line.
     *
     * @param line counted from 0
     * @param box the four corners, clockwise from the corner that is at the top left when the text is upright
     */
    public record Piece(String text, int line, List<Point> box) {
        public Piece {
            box = List.copyOf(box);
        }
    }

    /** A point, measured from the top left corner of the picture. */
    public record Point(int x, int y) {}

    public RecognizedText {
        pieces = List.copyOf(pieces);
    }

    PageText asPageText() {
        var text = new StringBuilder();
        var boxes = new ArrayList<Box>();
        int line = 0;
        for (var piece : pieces) {
            text.repeat('\n', Math.max(0, piece.line() - line)).append(piece.text()).append(' ');
            line = piece.line();
            addCharacters(piece, boxes);
        }
        return new PageText(text.toString(), boxes, rotation, null);
    }

    /** The recognition gives no places within a piece, so the characters share its length by their usual widths. */
    private void addCharacters(Piece piece, List<Box> boxes) {
        var corners = piece.box();
        double marginShare = Math.min(MARGIN,
                MARGIN * distance(corners.get(0), corners.get(3)) / distance(corners.get(0), corners.get(1)));
        double length = piece.text().chars().mapToDouble(RecognizedText::usualWidth).sum() / (1 - 2 * marginShare);
        double start = marginShare * length;
        for (char character : piece.text().toCharArray()) {
            double end = start + usualWidth(character);
            if (PageText.isVisible(character)) {
                boxes.add(part(corners, Math.max(0, (start - SLACK) / length), Math.min(1, (end + SLACK) / length)));
            }
            start = end;
        }
    }

    private static double distance(Point one, Point other) {
        return Math.max(1, Math.hypot(one.x() - other.x(), one.y() - other.y()));
    }

    private static double usualWidth(int character) {
        if (NARROW.indexOf(character) >= 0) {
            return NARROW_WIDTH;
        } else if (Character.isIdeographic(character)) {
            return IDEOGRAPH_WIDTH;
        }
        return Character.isLowerCase(character) ? SMALL_LETTER_WIDTH : 1;
    }

    /** Returns the box around the part of a piece between two shares of its length. The piece may be slanted or sideways. */
    private Box part(List<Point> corners, double from, double to) {
        var xs = ends(corners.stream().mapToDouble(Point::x).toArray(), from, to).summaryStatistics();
        var ys = ends(corners.stream().mapToDouble(Point::y).toArray(), from, to).summaryStatistics();
        return Box.between(xs.getMin() / width, ys.getMin() / height, xs.getMax() / width, ys.getMax() / height);
    }

    private static DoubleStream ends(double[] corners, double from, double to) {
        return DoubleStream.of(from, to)
                .flatMap(share -> DoubleStream.of(corners[0] + share * (corners[1] - corners[0]),
                        corners[3] + share * (corners[2] - corners[3])));
    }
}
