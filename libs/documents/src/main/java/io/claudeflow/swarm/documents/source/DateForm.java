package io.claudeflow.swarm.documents.source;

import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One way to write a date. Its pattern is tried at each number of a text, which would be most of the work of a lookup without the quick test.
 *
 * @param nameFirst whether the pattern begins at the word before the number
 */
record DateForm(Pattern pattern, boolean nameFirst, QuickTest test) {
    private static final int MAX_NAME_AND_GAP = 24;
    /** The most characters between a number and a name. */
    private static final int MAX_GAP = 4;
    /** A separator may have a space on each side. */
    private static final int MAX_SEPARATOR_CHARS = 3;
    private static final int ASCII = 128;

    /** It has to pass every number at which the pattern can match. */
    interface QuickTest {
        /** @param end the offset after the number's digits */
        boolean passes(String text, int digits, int end);
    }

    /** A form that begins with a number. */
    static DateForm of(String expression, QuickTest test) {
        return new DateForm(pattern(expression), false, test);
    }

    /** A form that begins with the name of a month. Its test is for the number after that name. */
    static DateForm ofNameFirst(String expression, QuickTest test) {
        return new DateForm(pattern(expression), true, test);
    }

    static Pattern pattern(String expression) {
        return Pattern.compile(expression, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS);
    }

    /** Returns this form for only those dates whose first number is one of these. Its own test has to refuse long numbers. */
    DateForm onlyFor(Set<Integer> numbers) {
        return new DateForm(pattern, nameFirst, (text, digits, end) -> test.passes(text, digits, end)
                && numbers.contains(Integer.parseInt(text, end - digits, end, 10)));
    }

    /** Reports each match in the section. */
    void scan(Section section, Consumer<Matcher> each) {
        var text = section.text;
        var matcher = pattern.matcher(text);
        var starts = section.numberStarts();
        for (int at = starts.nextSetBit(0); at >= 0; at = starts.nextSetBit(at + 1)) {
            int start = nameFirst ? startOfWordBefore(text, at) : at;
            if (mayMatch(text, start) && matcher.region(start, text.length()).lookingAt()) {
                each.accept(matcher);
            }
        }
    }

    /** The pattern's first number is the first one from that offset on. The patterns also take rare digits that need two characters. */
    private boolean mayMatch(String text, int start) {
        int number = start;
        while (!Characters.isDigit(text, number) && !Character.isSurrogate(text.charAt(number))) {
            number++;
        }
        int end = Characters.endOfDigits(text, number);
        return Character.isSurrogate(Characters.at(text, end)) || test.passes(text, end - number, end);
    }

    static int startOfWordBefore(String text, int offset) {
        int least = Math.max(0, offset - MAX_NAME_AND_GAP);
        int at = offset;
        while (at > least && !Characters.isSignificant(text.charAt(at - 1))) {
            at--;
        }
        while (at > least && Characters.isSignificant(text.charAt(at - 1))) {
            at--;
        }
        return at;
    }

    /** Whether a name may begin after a gap at that offset. */
    static boolean mayHaveName(String text, int offset) {
        for (int at = offset; at <= offset + MAX_GAP; at++) {
            char character = Characters.at(text, at);
            if (character >= ASCII || Character.isLetter(character)) {
                return true;
            }
        }
        return false;
    }

    /** Whether so many further numbers may follow at that offset, each after a separator. */
    static boolean mayHaveNumbers(String text, int offset, int count) {
        for (int at = offset; count > 0 && at <= offset + MAX_SEPARATOR_CHARS; at++) {
            if (Character.isSurrogate(Characters.at(text, at))) {
                return true;
            } else if (Characters.isDigit(text, at)) {
                return mayHaveNumbers(text, Characters.endOfDigits(text, at), count - 1);
            }
        }
        return count == 0;
    }
}
