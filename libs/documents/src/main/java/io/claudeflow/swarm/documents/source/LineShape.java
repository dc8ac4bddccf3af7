package io.claudeflow.swarm.documents.source;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a line has in common with the other rows of its table: the kinds of its cells. The numbers inside a description do not count.
 *
 * @param cells how many stretches of text and figures the line has, which a sentence has one of
 * @param separators how many bars, tabs or semicolons separate the cells; 0: spaces do
 */
record LineShape(List<Part> parts, int cells, int separators) {
    private static final Pattern SEPARATOR = Pattern.compile("[\\t|]|;(?! )|(?<=[\\p{L}\"]),(?=\\S)|,(?=[\\p{L}\"])");
    private static final Pattern CELL_END = Pattern.compile(SEPARATOR.pattern() + "|\\h{2,}+|\\z");
    private static final Pattern TOKEN = Pattern.compile(
            "(?U)\\d{1,3}(?:\\h\\d{3}){1,4},\\d\\d\\b|[\\p{L}\\d](?:[\\p{L}\\p{M}\\d.,:/'’-]*[\\p{L}\\p{M}\\d])?(?:(?<=\\d\\.\\d\\d)\\.)?");
    private static final Pattern DATE = Pattern.compile(
            "(?U)\\d{1,4}([./-])(?:\\d\\d?|\\p{L}{3})\\1\\d{1,4}(?:T[\\d:.Z-]+)?|\\d\\d\\.\\d\\d\\.|\\d\\d/\\d\\d|\\d{4}年.{3,6}");
    private static final Pattern WHOLE = Pattern.compile("(?U)\\d+(?:[.,'’]\\d{3})*+");
    private static final Pattern AMOUNT = Pattern.compile("(?U)\\p{L}{0,3}\\d[\\d.,:'’\\h]*[.,:]\\d+\\p{L}{0,3}");
    private static final int MAX_UNIT_LETTERS = 6;
    private static final int MAX_CURRENCY_LETTERS = 3;
    private static final int MAX_FURTHER_TEXTS = 2;
    /** The cells of one column begin or end at most this many characters apart. */
    private static final int SLACK = 3;
    /** Each page is laid out by itself, so a column may move by one of this many characters from page to page. */
    private static final int DRIFT = 8;

    enum Kind {
        TEXT,
        DATE,
        WHOLE,
        /** A number with decimals, or a time. */
        AMOUNT
    }

    /** @param start the column of its first character */
    record Part(Kind kind, int start, int end) {
        boolean isBelow(Part other, boolean samePage) {
            int slack = SLACK + (samePage ? 0 : end / DRIFT);
            return (kind == Kind.TEXT) == (other.kind == Kind.TEXT) && (Math.abs(start - other.start) <= slack
                    || kind != Kind.TEXT && Math.abs(end - other.end) <= slack);
        }
    }

    static LineShape of(String line) {
        var parts = new ArrayList<Part>();
        var ends = CELL_END.matcher(line);
        int cells = 0;
        for (int start = 0; start < line.length() && ends.find(); start = ends.end()) {
            var tokens = tokens(line, start, ends.start());
            cells += tokens.isEmpty() ? 0 : 1;
            addCell(tokens, parts);
        }
        return new LineShape(parts, cells, (int) SEPARATOR.matcher(line).results().count());
    }

    private static List<Part> tokens(String line, int from, int to) {
        var tokens = new ArrayList<Part>();
        var token = TOKEN.matcher(line).region(from, to);
        while (token.find()) {
            var next = new Part(kind(token.group()), token.start(), token.end());
            if (!tokens.isEmpty() && formDate(line, tokens.getLast(), next)) {
                next = new Part(Kind.DATE, tokens.removeLast().start(), next.end());
            }
            tokens.add(next);
        }
        return tokens;
    }

    private static Kind kind(String token) {
        if (!Characters.isDigit(token, 0) && !Characters.isDigit(token, token.length() - 1)) {
            return Kind.TEXT;
        } else if (DATE.matcher(token).matches()) {
            return Kind.DATE;
        } else if (WHOLE.matcher(token).matches()) {
            return Kind.WHOLE;
        }
        return AMOUNT.matcher(token).matches() ? Kind.AMOUNT : Kind.TEXT;
    }

    /** Joins "4 March", "March 4", and either of them with its year. */
    private static boolean formDate(String line, Part first, Part second) {
        return isDay(first) && isMonth(line, second) || isDay(second) && isMonth(line, first)
                || first.kind() == Kind.DATE && second.kind() == Kind.WHOLE && length(second) == "2030".length();
    }

    private static boolean isDay(Part token) {
        return token.kind() == Kind.WHOLE && length(token) <= 2;
    }

    private static boolean isMonth(String line, Part token) {
        return token.kind() == Kind.TEXT && !MonthNames.of(line.substring(token.start(), token.end()), false).isEmpty();
    }

    private static int length(Part token) {
        return token.end() - token.start();
    }

    /** A text keeps the dates before it and the amounts after it, because a single space may be all that separates these columns. */
    private static void addCell(List<Part> tokens, List<Part> parts) {
        var numbers = tokens.stream().filter(token -> token.kind() != Kind.TEXT).toList();
        var words = tokens.stream().filter(token -> token.kind() == Kind.TEXT).toList();
        boolean units = words.size() <= numbers.size() && words.stream()
                .allMatch(word -> length(
                        word) <= (word.equals(tokens.getFirst()) ? MAX_CURRENCY_LETTERS : MAX_UNIT_LETTERS));
        if (words.isEmpty() || units && !parts.isEmpty()) {
            parts.addAll(numbers);
            return;
        }
        int from = 0;
        while (tokens.get(from).kind() == Kind.DATE || parts.isEmpty() && tokens.get(from).kind() != Kind.TEXT) {
            parts.add(tokens.get(from++));
        }
        int to = tokens.size();
        for (int at = to - 1; at > from; at--) {
            var token = tokens.get(at);
            if (token.kind() == Kind.AMOUNT || token.kind() == Kind.DATE) {
                to = at;
            } else if (token.kind() == Kind.TEXT && length(token) > MAX_CURRENCY_LETTERS) {
                break;
            }
        }
        parts.add(new Part(tokens.get(from).kind(), tokens.get(from).start(), tokens.get(to - 1).end()));
        tokens.subList(to, tokens.size()).stream().filter(token -> token.kind() != Kind.TEXT).forEach(parts::add);
    }

    long count(Kind kind) {
        return parts.stream().filter(part -> part.kind() == kind).count();
    }

    long figures() {
        return parts.size() - count(Kind.TEXT);
    }

    /** Whether a line is unlikely to have this shape by chance, so that it counts anywhere in the document. */
    boolean isDistinctive() {
        return count(Kind.AMOUNT) > 0 && (count(Kind.DATE) > 0 || figures() > 2);
    }

    /** Lines with the same key are alike wherever their cells stand. */
    String key() {
        return separators + parts.stream().map(part -> part.kind().name()).collect(Collectors.joining(" "));
    }

    /** Whether the other line could be a row of the table that has this one. */
    boolean admits(LineShape other, boolean samePage) {
        if (other.parts.isEmpty() || isDelimited() && separators != other.separators) {
            return false;
        } else if (figures() == 0) {
            return isDelimited()
                    ? other.parts.size() > 1
                    : parts.size() == other.parts.size() && aligned(other, samePage) == parts.size();
        } else if (count(Kind.TEXT) > 0 && other.count(Kind.TEXT) == 0 && !isDistinctive()) {
            return false;
        }
        boolean sameFigures = count(Kind.DATE) == other.count(Kind.DATE) && (count(Kind.AMOUNT) == 0
                ? other.count(Kind.AMOUNT) == 0 && figures() == other.figures()
                : count(Kind.AMOUNT) == other.count(Kind.AMOUNT)
                        || other.count(Kind.AMOUNT) > 0 && figures() == other.figures());
        if (isDelimited()) {
            // A sheet writes 800.00 as 800.
            return sameFigures || count(Kind.DATE) == other.count(Kind.DATE) && figures() == other.figures();
        }
        long aligned = aligned(other, samePage);
        // A statement has its debits and its credits in different columns.
        boolean inColumns = 2 * other.cells > cells
                && (cells <= 2 || count(Kind.DATE) > 0
                        || 3 * aligned >= 2 * Math.min(parts.size(), other.parts.size()));
        boolean alike = sameFigures && inColumns && parts.getFirst().kind() == other.parts.getFirst().kind()
                && other.count(Kind.TEXT) <= count(Kind.TEXT) + MAX_FURTHER_TEXTS;
        if (isDistinctive()) {
            return alike || inColumns && other.isDistinctive()
                    && 3 * aligned > 2 * Math.max(parts.size(), other.parts.size());
        }
        // A whole number alone is as often that of a page or a footnote.
        return alike && parts.getFirst().isBelow(other.parts.getFirst(), samePage)
                && (figures() > 1 || count(Kind.WHOLE) == 0
                        || parts.size() == other.parts.size() && aligned == parts.size());
    }

    boolean isDelimited() {
        return separators > 1;
    }

    private long aligned(LineShape other, boolean samePage) {
        int at = 0;
        long aligned = 0;
        for (var part : parts) {
            while (at < other.parts.size() && other.parts.get(at).start() < part.start()
                    && !part.isBelow(other.parts.get(at), samePage)) {
                at++;
            }
            if (at < other.parts.size() && part.isBelow(other.parts.get(at), samePage)) {
                aligned++;
                at++;
            }
        }
        return aligned;
    }
}
