package io.claudeflow.swarm.documents.source;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds all wanted texts in one pass over a section. The sorted texts serve as a trie. A line consists of cells that are at least two spaces
 * apart, and a match that is open at the end of a cell continues both in the next cell and in the cell below.
 */
public final class TextSearch {
    /** The lines of another column may lie between two lines of a column. */
    private static final int MAX_LINES_DOWN = 3;
    /** Bounds the work for each word in a text that repeats itself. */
    private static final int MAX_OPEN_MATCHES = 128;
    /** Bounds the memory for a text without line breaks. No page has so many columns. */
    private static final int MAX_OPEN_CELLS = 256;
    private static final int GROUP_DIGITS = 3;
    static final Pattern IBAN = Pattern.compile("[a-z]{2}\\d\\d\\w{11,30}");
    private static final Pattern AMOUNT = Pattern.compile("[-+]?\\p{Sc}?\\d[\\d.,]{0,20}[.,]\\d\\d\\b");
    private static final Pattern FURTHER_PART = Pattern.compile("[-/]\\p{L}*+\\d");
    private static final Pattern FURTHER_GROUP = Pattern.compile(" \\d{1,4}(?![\\w.,])");

    private final List<String> texts;
    private final Section section;
    private final String text;
    private final Hits hits;
    /** The cells of earlier lines that end with open matches, by their first column. */
    private final NavigableMap<Integer, Cell> above = new TreeMap<>();
    private final StringBuilder word = new StringBuilder();
    private List<Match> open = new ArrayList<>();
    private int line;
    private int lineStart;

    /**
     * The texts with the indexes from {@code low} to before {@code high} begin with the {@code length} characters that have matched.
     *
     * @param end the end of the part that is on its first line
     */
    private record Match(int low, int high, int length, int start, int end) {}

    private record Cell(int line, int endColumn, List<Match> open) {}

    /** @param texts folded, distinct and sorted */
    TextSearch(List<String> texts, Section section, Hits hits) {
        this.texts = texts;
        this.section = section;
        this.hits = hits;
        text = section.text;
    }

    /** Returns the text without case, spaces and punctuation. A decimal sign stays, because 12.5 kg is not 125 kg. */
    public static String fold(String value) {
        var folded = new StringBuilder();
        int at = 0;
        while (at < value.length()) {
            at = Characters.isSignificant(value.codePointAt(at)) ? readWord(value, at, folded) : at + 1;
        }
        return folded.toString();
    }

    /** Appends the folded word, and returns its end. Digits with a sign between them, as in 2024-17, are one word. */
    private static int readWord(String text, int start, StringBuilder folded) {
        int at = start;
        int lastSign = 0;
        while (at < text.length()) {
            int character = text.codePointAt(at);
            if (at == start || Characters.joins(character)) {
                Characters.fold(character, folded);
                if (at == start && !Characters.joins(character)) {
                    return at + Character.charCount(character);
                }
            } else if (".,-/".indexOf(character) >= 0 && Characters.isDigit(text, at - 1)
                    && Characters.isDigit(text, at + 1)) {
                if (character != lastSign && isDecimalSign(text, at)) {
                    folded.append('.');
                }
                lastSign = character;
            } else {
                break;
            }
            at += Character.charCount(character);
        }
        return at;
    }

    private static boolean isDecimalSign(String text, int at) {
        char sign = text.charAt(at);
        int end = Characters.endOfDigits(text, at + 1);
        return (sign == '.' || sign == ',') && end - at - 1 != GROUP_DIGITS
                && !(Characters.at(text, end) == sign && Characters.isDigit(text, end + 1));
    }

    void run() {
        int at = 0;
        while (at < text.length()) {
            if (text.charAt(at) == '\n') {
                line++;
                lineStart = ++at;
                above.values().removeIf(cell -> line - cell.line() > MAX_LINES_DOWN);
            } else {
                at = Character.isWhitespace(text.charAt(at)) ? at + 1 : readCell(at);
            }
        }
    }

    private int readCell(int start) {
        int end = start;
        while (!endsCell(end)) {
            end++;
        }
        if (Characters.isDigit(text, start)) {
            open.removeIf(this::endsWithNumber);
        }
        continueFromAbove(start - lineStart, end - lineStart);
        int at = start;
        boolean wraps = false;
        while (at < end) {
            // Without gaps between the columns, a description ends before the first amount, and may go on below.
            if (!wraps && at > start && !open.isEmpty() && text.charAt(at - 1) == ' '
                    && AMOUNT.matcher(text).region(at, end).lookingAt()) {
                wraps = true;
                endCell(start, at);
            }
            at = Characters.isSignificant(text.codePointAt(at)) ? advance(at, start) : at + 1;
        }
        endCell(start, end);
        return end;
    }

    private void endCell(int start, int end) {
        if (!open.isEmpty() && above.size() < MAX_OPEN_CELLS) {
            above.merge(start - lineStart, new Cell(line, end - lineStart, List.copyOf(open)),
                    (old, last) -> old.line() < line
                            ? last
                            : new Cell(line, last.endColumn(),
                                    Stream.concat(old.open().stream(), open.stream()).toList()));
        }
    }

    /** "Part 1" and a quantity of 2 in the next cell are not "Part 12". Only the groups of an IBAN may be that far apart. */
    private boolean endsWithNumber(Match match) {
        var value = texts.get(match.low());
        return match.start() >= lineStart && Characters.isDigit(value, match.length() - 1)
                && !IBAN.matcher(value).matches();
    }

    private boolean endsCell(int at) {
        char character = Characters.at(text, at);
        return character == '\n' || character == '\t' || character == ' ' && Characters.at(text, at + 1) == ' ';
    }

    private void continueFromAbove(int startColumn, int endColumn) {
        for (var cell = above.lowerEntry(endColumn); cell != null
                && cell.getValue().endColumn() > startColumn; cell = above.lowerEntry(endColumn)) {
            open.addAll(cell.getValue().open());
            above.remove(cell.getKey());
        }
        if (open.size() > 1) {
            open = open.stream().distinct().limit(MAX_OPEN_MATCHES).collect(Collectors.toCollection(ArrayList::new));
        }
    }

    /** Extends the open matches by the word that begins here, and returns its end. */
    private int advance(int start, int cellStart) {
        word.setLength(0);
        int end = readWord(text, start, word);
        open.add(new Match(0, texts.size(), 0, start, end));
        var extended = new ArrayList<Match>();
        for (var match : open) {
            int low = bound(match, 0);
            if (low < match.high() && compare(texts.get(low), match.length()) == 0) {
                var longer = new Match(low, bound(match, 1), match.length() + word.length(), match.start(),
                        match.start() < lineStart ? match.end() : end);
                extended.add(longer);
                if (texts.get(low).length() == longer.length()
                        && !isOtherNumber(texts.get(low), match.start(), cellStart) && !isCutOff(texts.get(low), end)
                        && !NumberWords.continuesNumber(texts.get(low), text, match.start())) {
                    hits.offer(new Term.Words(texts.get(low)), section, longer.start(), longer.end());
                }
            }
        }
        open = extended;
        return end;
    }

    /** Whether the identifier goes on in the text, as RE-2024 does in RE-2024-A17, and an IBAN with a wrong checksum does before a further group. */
    private boolean isCutOff(String value, int end) {
        var rest = Characters.slice(text, end, end + NumberSearch.MAX_CHARS);
        return value.chars().anyMatch(Character::isDigit) && FURTHER_PART.matcher(rest).lookingAt()
                || IBAN.matcher(value).matches() && FURTHER_GROUP.matcher(rest).lookingAt() && !hasIbanChecksum(value);
    }

    private static boolean hasIbanChecksum(String iban) {
        return (iban.substring(4) + iban.substring(0, 4)).chars()
                .map(one -> Character.digit(one, 36))
                .reduce(0, (sum, digit) -> (sum * (digit < 10 ? 10 : 100) + digit) % 97) == 1;
    }

    /** A string of digits is neither the digits of two cells, nor those of a negative number. */
    private boolean isOtherNumber(String value, int start, int cellStart) {
        return Characters.endOfDigits(value, 0) == value.length() && (start < cellStart
                || Sign.isMinus(Characters.at(text, start - 1))
                        && Character.isWhitespace(Characters.at(text, start - 2)));
    }

    /** Returns the index of the first of the match's texts for which {@link #compare} gives at least that much. */
    private int bound(Match match, int least) {
        int low = match.low();
        int high = match.high();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(texts.get(middle), match.length()) < least) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Compares the value from that offset with the current word. It returns 0 if the value continues with the word. */
    private int compare(String value, int offset) {
        for (int at = 0; at < word.length(); at++) {
            int difference = Characters.at(value, offset + at) - word.charAt(at);
            if (difference != 0) {
                return difference;
            }
        }
        return 0;
    }
}
