package io.claudeflow.swarm.documents.layout;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * A glyph, a word, or several words of one line. Its characters are in the order in which they stand, from left to right. The unit is the point.
 *
 * @param baseline it grows from the top of the page to the bottom
 * @param size the size of its font
 * @param spaceAfter whether the file has a space after it
 * @param borderAfter whether a line of a table follows it closely
 * @param parts the words from which it was joined, from left to right; empty: it is a glyph or an entry of a form
 */
public record Word(String text, double left, double right, double baseline, double size, boolean spaceAfter,
        boolean borderAfter, List<Word> parts) {
    /** The share of the font's size from which a gap separates two words. A narrower one is kerning. */
    private static final double WORD_GAP = 0.12;
    /** A space that takes less room than this share is drawn over other text, as spreadsheets do to align numbers. */
    private static final double MIN_SPACE = 0.03;
    private static final double MAX_OVERLAP = 0.3;

    public Word(String text, double left, double right, double baseline, double size, boolean spaceAfter) {
        this(text, left, right, baseline, size, spaceAfter, false, List.of());
    }

    Word withText(String other) {
        return new Word(other, left, right, baseline, size, spaceAfter, borderAfter, parts);
    }

    Word beforeBorder() {
        return new Word(text, left, right, baseline, size, spaceAfter, true, parts);
    }

    /** The distance to a word on its right, as a share of the larger font's size. */
    double gapTo(Word next) {
        return (next.left - right) / Math.max(size, next.size);
    }

    /** Whether it is the same text at almost the same place. */
    boolean repeats(Word other) {
        return text.equals(other.text) && Math.abs(left - other.left) < Math.min(right - left, size) / 3
                && Math.abs(baseline - other.baseline) < size / 3;
    }

    /** Whether both belong to one word. */
    boolean touches(Word next) {
        double gap = gapTo(next);
        return gap > -MAX_OVERLAP && gap < (spaceAfter ? MIN_SPACE : WORD_GAP) && sharesLine(next);
    }

    boolean sharesLine(Word next) {
        return Math.abs(baseline - next.baseline) < Line.MAX_OFFSET * Math.max(size, next.size);
    }

    /** Joins words of one line. The largest one gives the baseline, because the others may be raised or lowered. */
    static Word join(List<Word> parts, String separator) {
        var text = new StringBuilder(parts.getFirst().text);
        var largest = parts.getFirst();
        double right = largest.right;
        for (int at = 1; at < parts.size(); at++) {
            var part = parts.get(at);
            text.append(separator.isEmpty() && parts.get(at - 1).hasRaisedDigit(part) ? "^" : separator)
                    .append(part.text);
            largest = part.size > largest.size ? part : largest;
            right = Math.max(right, part.right);
        }
        return new Word(text.toString(), parts.getFirst().left, right, largest.baseline, largest.size,
                parts.getLast().spaceAfter, parts.getLast().borderAfter, parts);
    }

    /** Returns one word for each character of the text. A separator has the place of the character after it. */
    List<Word> characters() {
        var placed = parts.stream().flatMap(part -> part.characters().stream()).toList();
        var characters = new ArrayList<Word>(text.length());
        double width = (right - left) / text.length();
        int next = 0;
        for (int at = 0; at < text.length(); at++) {
            var character = text.substring(at, at + 1);
            if (next == placed.size()) {
                characters.add(new Word(character, left + at * width, left + (at + 1) * width, baseline, size, false));
            } else {
                characters.add(placed.get(next).withText(character));
                next += placed.get(next).text.equals(character) ? 1 : 0;
            }
        }
        return characters;
    }

    /** An exponent, or the mark of a footnote, would otherwise become a further digit of the number. */
    private boolean hasRaisedDigit(Word next) {
        return baseline - next.baseline > 0.2 * size && next.size < 0.9 * size
                && Character.isDigit(text.charAt(text.length() - 1)) && Character.isDigit(next.text.charAt(0));
    }

    /** Joins each sequence of words in which every two neighbours pass the test. */
    static List<Word> joinWhere(List<Word> words, BiPredicate<Word, Word> together, String separator) {
        var joined = new ArrayList<Word>();
        for (var run : runs(words, together)) {
            joined.add(run.size() == 1 ? run.getFirst() : join(run, separator));
        }
        return joined;
    }

    /** Divides the words into the sequences in which every two neighbours pass the test. The sequences are views of the list. */
    static List<List<Word>> runs(List<Word> words, BiPredicate<Word, Word> together) {
        var runs = new ArrayList<List<Word>>();
        int from = 0;
        for (int to = 1; to <= words.size(); to++) {
            if (to == words.size() || !together.test(words.get(to - 1), words.get(to))) {
                runs.add(words.subList(from, to));
                from = to;
            }
        }
        return runs;
    }

    static double medianSize(List<Word> words) {
        var sizes = new double[words.size()];
        Arrays.setAll(sizes, at -> words.get(at).size);
        Arrays.sort(sizes);
        return sizes[sizes.length / 2];
    }
}
