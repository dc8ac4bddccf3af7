package io.claudeflow.swarm.kit.text;

/** Shortens a text for a message or a log. Pure. */
public final class ShortText {
    private ShortText() {}

    /** Returns the text, or its first {@code maxCharacters} and an ellipsis. It never splits a character such as an emoji. */
    public static String of(String text, int maxCharacters) {
        return text.codePointCount(0, text.length()) <= maxCharacters
                ? text
                : text.substring(0, text.offsetByCodePoints(0, maxCharacters)) + "…";
    }
}
