package io.claudeflow.swarm.documents.source;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;

/** Classifies and folds the characters of a text. */
public final class Characters {
    private static final int ASCII = 128;
    /** The scripts in which a word may follow another word, or a particle, without a space. */
    private static final Set<Character.UnicodeScript> UNSPACED = Set.of(Character.UnicodeScript.HAN,
            Character.UnicodeScript.HIRAGANA,
            Character.UnicodeScript.KATAKANA, Character.UnicodeScript.HANGUL, Character.UnicodeScript.THAI,
            Character.UnicodeScript.LAO,
            Character.UnicodeScript.KHMER, Character.UnicodeScript.MYANMAR);

    private Characters() {}

    /** Returns a line break for an offset outside the text. */
    static char at(String text, int offset) {
        return offset < 0 || offset >= text.length() ? '\n' : text.charAt(offset);
    }

    static boolean isDigit(String text, int offset) {
        char character = at(text, offset);
        return character < ASCII ? character >= '0' && character <= '9' : Character.isDigit(character);
    }

    public static int endOfDigits(String text, int start) {
        int end = start;
        while (isDigit(text, end)) {
            end++;
        }
        return end;
    }

    /** Whether it is a letter, a digit or an accent. */
    static boolean isSignificant(int character) {
        if (character < ASCII) {
            return character >= 'a' && character <= 'z' || character >= 'A' && character <= 'Z'
                    || character >= '0' && character <= '9';
        }
        return Character.isLetterOrDigit(character) || Character.getType(character) == Character.NON_SPACING_MARK
                || Character.getType(character) == Character.COMBINING_SPACING_MARK;
    }

    /** Whether the character is a letter, a digit or an accent of a script that has spaces between its words. */
    public static boolean joins(int character) {
        return isSignificant(character)
                && (character < ASCII || !UNSPACED.contains(Character.UnicodeScript.of(character)));
    }

    /** Appends the form that is the same for both cases, for ligatures, and for both encodings of an accent. */
    static void fold(int character, StringBuilder folded) {
        if (character < ASCII) {
            folded.append(Character.toLowerCase((char) character));
        } else if (Character.isDigit(character)) {
            folded.append(Character.digit(character, 10));
        } else {
            folded.append(
                    Normalizer.normalize(Character.toString(Character.toLowerCase(character)), Normalizer.Form.NFKD)
                            .toUpperCase(Locale.ROOT)
                            .toLowerCase(Locale.ROOT));
        }
    }

    /** Returns the part of that range that lies in the text, without half of a surrogate pair. */
    static String slice(String text, int from, int to) {
        int start = Math.max(0, from) + (Character.isLowSurrogate(at(text, from)) ? 1 : 0);
        int end = Math.min(text.length(), to) - (Character.isHighSurrogate(at(text, to - 1)) ? 1 : 0);
        return start < end ? text.substring(start, end) : "";
    }
}
