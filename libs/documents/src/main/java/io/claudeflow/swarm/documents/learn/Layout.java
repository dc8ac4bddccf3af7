package io.claudeflow.swarm.documents.learn;

import io.claudeflow.swarm.documents.source.Characters;
import io.claudeflow.swarm.documents.source.Readings;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** A text as tokens in cells and lines. Cells are at least two spaces apart, or have a tab or the bar of a Markdown table between them. */
final class Layout {
    private static final int LABEL_WORDS = 4;
    /** Bounds the search for a label in a line of many numbers. */
    private static final int MAX_TOKENS_BACK = 16;
    private static final int MAX_LINES_UP = 3;
    private static final int MAX_CELLS_UP = 64;
    /** The width of a column that has a separator, and so no place on the page. */
    private static final int COLUMN_WIDTH = 1 << 16;

    final String text;
    final List<Token> tokens = new ArrayList<>();
    private final List<Cell> cells = new ArrayList<>();

    /** @param digits whether it has a digit. Such a token varies between documents, so it is no part of a label */
    record Token(int start, int end, int line, int cell, boolean digits) {}

    /** The tokens from {@code first} to {@code last}, in the columns from {@code left} to before {@code right}. */
    private record Cell(int first, int last, int line, int left, int right) {}

    Layout(String text) {
        this.text = text;
        int line = 0;
        int lineStart = 0;
        int separators = 0;
        boolean newCell = true;
        for (int at = 0; at < text.length();) {
            int character = text.codePointAt(at);
            if (Character.isLetterOrDigit(character)) {
                int end = endOfToken(at);
                int left = separators > 0 ? separators * COLUMN_WIDTH : at - lineStart;
                add(at, end, line, newCell, left, separators > 0 ? left + 1 : end - lineStart);
                newCell = false;
                at = end;
                continue;
            }
            at += Character.charCount(character);
            if (character == '\n' || character == ItemText.PAGE_BREAK) {
                line += character == '\n' ? 1 : MAX_LINES_UP;
                lineStart = at;
                separators = 0;
                newCell = true;
            } else if (character == '\t' || character == '|' && text.charAt(lineStart) == '|') {
                separators++;
                newCell = true;
            } else if (character == '\u3000' || character == ' ' && text.startsWith(" ", at)) {
                newCell = true;
            }
        }
    }

    private void add(int start, int end, int line, boolean newCell, int left, int right) {
        int index = tokens.size();
        var open = newCell ? new Cell(index, index, line, left, right) : cells.removeLast();
        cells.add(new Cell(open.first(), index, line, open.left(), right));
        boolean digits = false;
        for (int at = start; at < end; at++) {
            digits |= Character.isDigit(text.charAt(at));
        }
        tokens.add(new Token(start, end, line, cells.size() - 1, digits));
    }

    /** RE-2024/17 and 1.234,50 are one token each, and Nr.17 is two. In a script without spaces, a token is a run of letters. */
    private int endOfToken(int start) {
        boolean spaced = joins(start);
        boolean digits = false;
        int at = start;
        do {
            digits |= Character.isDigit(text.codePointAt(at));
            at += Character.charCount(text.codePointAt(at));
            if (spaced && joins(at + 1) && links(at, digits)) {
                at++;
            }
        } while (spaced ? joins(at) : at < text.length() && !joins(at) && isLetterOrMark(text.codePointAt(at)));
        return at;
    }

    private boolean links(int at, boolean afterDigits) {
        boolean beforeDigit = Character.isDigit(text.charAt(at + 1));
        return switch (text.charAt(at)) {
            case '-', '/', '_' -> true;
            case '.' -> afterDigits || !beforeDigit;
            case ',', '\'', '’' -> beforeDigit && Character.isDigit(text.charAt(at - 1));
            default -> false;
        };
    }

    private boolean joins(int at) {
        // The ordinal sign of "Nº17" is a letter.
        return at < text.length() && text.charAt(at) != 'º' && Characters.joins(text.codePointAt(at));
    }

    private static boolean isLetterOrMark(int character) {
        return Character.isAlphabetic(character) || Character.getType(character) == Character.NON_SPACING_MARK;
    }

    String text(int token) {
        return text.substring(tokens.get(token).start(), tokens.get(token).end());
    }

    /** The first token that ends after the offset. */
    int tokenAt(int offset) {
        int low = 0;
        int high = tokens.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (tokens.get(middle).end() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Whether both tokens exist, and are in one cell. */
    boolean inOneCell(int first, int second) {
        return first >= 0 && second < tokens.size() && tokens.get(first).cell() == tokens.get(second).cell();
    }

    private boolean isWord(int token) {
        return !tokens.get(token).digits() && !Readings.isCurrency(text(token));
    }

    /** The last words before the token, from the nearest cell of its line that has any. */
    List<Integer> wordsBefore(int token) {
        var words = new ArrayList<Integer>();
        for (int at = token - 1; at >= Math.max(0, token - MAX_TOKENS_BACK) && words.size() < LABEL_WORDS
                && tokens.get(at).line() == tokens.get(token).line()
                && (words.isEmpty() || inOneCell(at, words.getFirst())); at--) {
            if (isWord(at)) {
                words.addFirst(at);
            }
        }
        return words;
    }

    /** The words of the cell above the token. There are none if the token has words before it in its own cell. */
    List<Integer> wordsAbove(int token) {
        int index = tokens.get(token).cell();
        var own = cells.get(index);
        if (!words(own.first(), token - 1).isEmpty()) {
            return List.of();
        }
        for (int at = index - 1; at >= Math.max(0, index - MAX_CELLS_UP)
                && own.line() - cells.get(at).line() <= MAX_LINES_UP; at--) {
            var cell = cells.get(at);
            if (cell.line() < own.line() && cell.left() < own.right() && own.left() < cell.right()) {
                return words(cell.first(), cell.last());
            }
        }
        return List.of();
    }

    /** The first words of the next cell or the rest of this one, if they are in the token's line. */
    List<Integer> wordsAfter(int token) {
        return token + 1 < tokens.size() && tokens.get(token + 1).line() == tokens.get(token).line()
                ? words(token + 1, cells.get(tokens.get(token + 1).cell()).last())
                : List.of();
    }

    /** The first words of the line before the token's line. */
    List<Integer> wordsOfPreviousLine(int token) {
        int own = tokens.get(token).cell();
        int at = own;
        while (at > Math.max(0, own - MAX_CELLS_UP) && cells.get(at).line() == cells.get(own).line()) {
            at--;
        }
        while (at > Math.max(0, own - MAX_CELLS_UP) && cells.get(at - 1).line() == cells.get(at).line()) {
            at--;
        }
        var cell = cells.get(at);
        int distance = cells.get(own).line() - cell.line();
        return distance > 0 && distance <= MAX_LINES_UP ? words(cell.first(), cell.last()) : List.of();
    }

    private List<Integer> words(int first, int last) {
        var words = new ArrayList<Integer>();
        for (int at = first; at <= Math.min(last, first + MAX_TOKENS_BACK) && words.size() < LABEL_WORDS; at++) {
            if (isWord(at)) {
                words.add(at);
            }
        }
        return words;
    }

    /** The words as the text has them, with one space between them. */
    String phrase(List<Integer> words) {
        var phrase = new StringJoiner(" ");
        words.forEach(word -> phrase.add(text(word)));
        return phrase.toString();
    }
}
