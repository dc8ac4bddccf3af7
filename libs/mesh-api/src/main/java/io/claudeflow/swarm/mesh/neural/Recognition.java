package io.claudeflow.swarm.mesh.neural;

import java.util.List;
import java.util.Optional;

/**
 * The text that the neural service has read in one picture. Sizes and points are in pixels of the picture as it is stored, so an orientation in the
 * picture's metadata does not apply.
 *
 * @param model the name of the model that has read the lines
 * @param rotation how far the picture has to be turned clockwise to be upright: 0, 90, 180 or 270 degrees
 * @param text the lines from top to bottom, separated by line feeds. Two spaces separate pieces that stand far apart in one line
 * @param pieces in the order of the text
 */
public record Recognition(String model, int width, int height, int rotation, Legibility legibility, String text,
        List<Piece> pieces) {
    /** Whether the text says what the picture says. */
    public enum Legibility {
        LEGIBLE,
        /** The picture shows no text. */
        BLANK,
        /** The picture shows text that the model mostly cannot read, because of an unknown script or a poor picture. */
        ILLEGIBLE
    }

    /**
     * Words that stand close together in one line.
     *
     * @param confidence from 0 to 1
     * @param line the index of the piece's line in the text, from 0
     * @param column the index of the piece's first character in that line, from 0 and in UTF-16 code units
     * @param box the four corners, clockwise from the corner that is at the top left when the text is upright
     */
    public record Piece(String text, float confidence, int line, int column, List<Point> box) {
        public Piece {
            box = List.copyOf(box);
        }
    }

    /** A point, measured from the top left corner of the picture. */
    public record Point(int x, int y) {}

    public Recognition {
        pieces = List.copyOf(pieces);
    }

    /** Returns the piece that has the character at this line and column of the text, both from 0. There is none for the gap between two pieces. */
    public Optional<Piece> pieceAt(int line, int column) {
        return pieces.stream()
                .filter(piece -> piece.line() == line && column >= piece.column()
                        && column < piece.column() + piece.text().length())
                .findFirst();
    }
}
