package io.claudeflow.swarm.documents.convert.pdf;

import io.claudeflow.swarm.documents.PictureKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a page shows.
 *
 * @param inset the largest kind of picture within its text; null: it has none, or a model has to see the whole page
 * @param unshown the words that it has but does not show, which are not in the text
 */
public record PageContent(String text, Graphics graphics, @Nullable PictureKind inset, List<String> unshown) {
    /** Fewer letters and digits than this may be only a stamp, a header or a page number. */
    private static final int MIN_CHARS = 200;

    /** What the page has besides its text. */
    public enum Graphics {
        /** At most lines and logos. */
        NONE,
        SMALL_PICTURES,
        /** The page is mostly a picture, or its text cannot be extracted, so a model has to see it. */
        PICTURE,
        /** The same, but its picture is in JPEG 2000, for which Java has no decoder. */
        JPEG_2000
    }

    public static boolean isLittle(String text) {
        return text.chars().filter(Character::isLetterOrDigit).limit(MIN_CHARS).count() < MIN_CHARS;
    }
}
