package io.claudeflow.swarm.documents.page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One text of a page without its blanks, because an excerpt and a recognition do not keep their widths. An index counts the characters that are left.
 */
final class TextLayer {
    private final String original;
    private final String text;
    private final List<Box> boxes;
    private final int[] lines;
    private final boolean[] followsBlank;

    /** The characters from {@code start} to before {@code end}. */
    record Span(TextLayer layer, int start, int end) {
        String text() {
            return layer.text.substring(start, end);
        }

        /** Counted from 1. */
        int line() {
            return layer.lines[start];
        }

        Box box() {
            return layer.boxes.subList(start, end).stream().reduce(Box::union).orElseThrow();
        }

        /** What its line has before it. */
        String before() {
            int from = start;
            while (from > 0 && layer.lines[from - 1] == line()) {
                from--;
            }
            return layer.text.substring(from, start);
        }

        /** What its last line has after it. */
        String after() {
            int to = end;
            while (to < layer.text.length() && layer.lines[to] == layer.lines[end - 1]) {
                to++;
            }
            return layer.text.substring(end, to);
        }

        /** False for the 5.00 within 15.00. */
        boolean standsAlone() {
            return !layer.continuesAt(start) && !layer.continuesAt(end);
        }
    }

    TextLayer(PageText page) {
        original = page.text();
        boxes = page.boxes();
        lines = new int[boxes.size()];
        followsBlank = new boolean[boxes.size()];
        var visible = new StringBuilder();
        int line = 1;
        for (int at = 0; at < page.text().length() && visible.length() < boxes.size(); at++) {
            char character = page.text().charAt(at);
            if (PageText.isVisible(character)) {
                lines[visible.length()] = line;
                visible.append(character);
            } else {
                followsBlank[visible.length()] = true;
                line += character == '\n' ? 1 : 0;
            }
        }
        text = visible.toString();
    }

    /** The text with its blanks. */
    String original() {
        return original;
    }

    static String withoutBlanks(String text) {
        var visible = new StringBuilder();
        text.chars().filter(PageText::isVisible).forEach(character -> visible.append((char) character));
        return visible.toString();
    }

    /** Whether the characters on both sides of the index belong to one word or one number. */
    private boolean continuesAt(int index) {
        if (!isJoined(index)) {
            return false;
        }
        char left = text.charAt(index - 1);
        char right = text.charAt(index);
        return Character.isLetter(left) && Character.isLetter(right)
                || Character.isDigit(left) && (Character.isDigit(right) || separatesDigits(index))
                || separatesDigits(index - 1);
    }

    private boolean separatesDigits(int index) {
        return ".,".indexOf(text.charAt(index)) >= 0 && isJoined(index) && isJoined(index + 1)
                && Character.isDigit(text.charAt(index - 1)) && Character.isDigit(text.charAt(index + 1));
    }

    private boolean isJoined(int index) {
        return index > 0 && index < text.length() && !followsBlank[index];
    }

    List<Span> words() {
        var starts = IntStream.rangeClosed(0, text.length()).filter(index -> !isJoined(index)).toArray();
        return IntStream.range(1, starts.length).mapToObj(at -> new Span(this, starts[at - 1], starts[at])).toList();
    }

    /** Returns the places of a text, from the top of the page on. */
    List<Span> occurrences(String wanted) {
        var visible = withoutBlanks(wanted);
        var spans = new ArrayList<Span>();
        for (int at = text.indexOf(visible); at >= 0 && !visible.isEmpty(); at = text.indexOf(visible, at + 1)) {
            spans.add(new Span(this, at, at + visible.length()));
        }
        return spans;
    }
}
