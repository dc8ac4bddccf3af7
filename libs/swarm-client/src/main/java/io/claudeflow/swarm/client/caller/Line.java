package io.claudeflow.swarm.client.caller;

import java.util.regex.Pattern;

/** Makes one line of a user's text, and fits it into the cells of a terminal. Pure. */
public final class Line {
    private static final int MAX_CELLS = 300;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp} ]+");

    private Line() {}

    /** Returns the beginning of the text, with a blank in place of line breaks and of characters that could control a terminal. */
    public static String printable(String text) {
        return head(UNPRINTABLE.matcher(text).replaceAll(" ").strip(), MAX_CELLS);
    }

    /** Like {@link #printable}, but a long text keeps its end. */
    public static String printableEnd(String text) {
        return tail(UNPRINTABLE.matcher(text).replaceAll(" ").strip(), MAX_CELLS);
    }

    /** Chinese, Japanese and Korean signs and emoji take two cells. */
    public static int cells(String line) {
        return line.codePoints().map(Line::cells).sum();
    }

    private static int cells(int sign) {
        return sign >= 0x1100 && (sign <= 0x115F || sign >= 0x2E80 && sign <= 0xD7A3 || sign >= 0xFF00 && sign <= 0xFF60
                || Character.isIdeographic(sign) || Character.isEmojiPresentation(sign)) ? 2 : 1;
    }

    /** The line, or its beginning with dots. */
    public static String head(String line, int room) {
        if (cells(line) <= room) {
            return line;
        }
        int end = 0;
        for (int used = 1; used + cells(line.codePointAt(end)) <= room; end = line.offsetByCodePoints(end, 1)) {
            used += cells(line.codePointAt(end));
        }
        return line.substring(0, end) + "…";
    }

    /** The line, or dots and its end, which says most about a path. */
    public static String tail(String line, int room) {
        return new StringBuilder(head(new StringBuilder(line).reverse().toString(), room)).reverse().toString();
    }
}
