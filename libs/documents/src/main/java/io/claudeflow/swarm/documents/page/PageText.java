package io.claudeflow.swarm.documents.page;

import io.claudeflow.swarm.documents.PictureKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The text of a page as the lookup reads it, and where its characters stand. The converter process sends it as JSON.
 *
 * @param boxes one for each character that {@link #isVisible}, in the order of the text, on the page before it is turned. The comments at the end of a
 *     text have none
 * @param turn how far the page has to be turned clockwise for this text to be upright: 0, 90, 180 or 270 degrees
 * @param picture the picture on the page that may have further text; null: the page has none
 */
public record PageText(String text, List<Box> boxes, int turn, @Nullable PictureKind picture) {
    /** A page of a newspaper has a third of this. The rest of a longer text is left out, so that a page takes little memory. */
    public static final int MAX_CHARS = 100_000;

    public PageText {
        boxes = List.copyOf(boxes);
    }

    public static boolean isVisible(int character) {
        return character > ' ' && !Character.isWhitespace(character) && !Character.isSpaceChar(character);
    }
}
