package io.claudeflow.swarm.kit.text;

import java.util.ArrayList;
import java.util.Optional;
import java.util.regex.Pattern;

/** Turns the output of a command into what a terminal would show, and shortens it. Pure. */
public final class TerminalText {
    private static final Pattern ESCAPE = Pattern
            .compile("\\e(?:\\[[0-?]*+[ -/]*+[@-~]|\\][^\\a\\e\\n]*+(?:\\a|\\e\\\\)|[ -/]*+[0-~])");
    /** These sequences clear a line or go to its beginning, after which a progress bar draws it again. */
    private static final Pattern REDRAW = Pattern.compile("\\e\\[(?:2K|[01]?G)|\\r\\e\\[0?K");
    /** A display of several lines goes up, and draws them again. */
    private static final Pattern CURSOR_UP = Pattern.compile("\\e\\[(\\d{0,2})[AF]");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\n\t]]");
    private static final Pattern NOT_WORDS = Pattern.compile("[^\\p{L}%/]+");
    private static final Pattern FIELD_SEPARATOR = Pattern.compile("\t|[,;]\\S");

    private TerminalText() {}

    /**
     * A text without its middle.
     *
     * @param firstLine the first line, counted from 1, of which something is left out
     */
    public record Cut(String head, String tail, long firstLine, long lastLine, long lines) {
        public String with(String mark) {
            return head + (head.endsWith("\n") ? "" : "\n") + "[... " + mark + " ...]\n" + tail;
        }
    }

    /** Removes colours and other escape sequences. Of a line that was overwritten, only its last state remains. */
    public static String of(String output) {
        if (!CONTROL.matcher(output).find()) {
            return output;
        }
        // A file whose lines end with a carriage return alone is no progress bar.
        var lines = output.contains("\n") || output.contains("\u001b") || output.startsWith("\r") || isProgress(output)
                ? output
                : output.replace('\r', '\n');
        var shown = new ArrayList<String>();
        for (var raw : lines.split("\n", -1)) {
            int up = CURSOR_UP.matcher(raw)
                    .results()
                    .mapToInt(move -> move.group(1).isEmpty() ? 1 : Integer.parseInt(move.group(1)))
                    .sum();
            shown.subList(Math.max(0, shown.size() - up), shown.size()).clear();
            shown.add(line(raw));
        }
        return String.join("\n", shown);
    }

    /** Most states of a progress bar begin with a percentage or repeat the words of the state before. Rows of a table do not count. */
    private static boolean isProgress(String output) {
        var states = output.split("\r", -1);
        var previous = "";
        int redrawn = 0;
        for (var state : states) {
            var words = NOT_WORDS.matcher(state).replaceAll("");
            if (!words.isEmpty() && (words.equals(previous) || words.startsWith("%"))
                    && !FIELD_SEPARATOR.matcher(state).find()) {
                redrawn++;
            }
            previous = words;
        }
        return redrawn > states.length / 2;
    }

    private static String line(String raw) {
        var shown = new StringBuilder();
        for (var drawn : REDRAW.split(raw, -1)) {
            var plain = ESCAPE.matcher(drawn).replaceAll("");
            if (!plain.isBlank()) {
                shown.setLength(0);
            }
            int column = 0;
            for (char character : plain.toCharArray()) {
                if (character == '\r' || character == '\b') {
                    column = character == '\r' ? 0 : Math.max(0, column - 1);
                } else if (column < shown.length()) {
                    shown.setCharAt(column++, character);
                } else {
                    shown.append(character);
                    column++;
                }
            }
        }
        return CONTROL.matcher(shown).replaceAll("");
    }

    /** Keeps about half of {@code maxChars} at each end, in whole lines unless they are very long. Empty: the text fits. */
    public static Optional<Cut> cut(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return Optional.empty();
        }
        int half = maxChars / 2;
        int headEnd = text.lastIndexOf('\n', half - 1) + 1;
        if (headEnd < half / 2) {
            headEnd = text.offsetByCodePoints(half + 1, -1);
        }
        int tailStart = text.indexOf('\n', text.length() - half) + 1;
        if (tailStart == 0 || text.length() - tailStart < half / 2) {
            tailStart = text.offsetByCodePoints(text.length() - half, 1);
        }
        return Optional.of(new Cut(text.substring(0, headEnd), text.substring(tailStart), lineAt(text, headEnd),
                lineAt(text, tailStart - 1), lineAt(text, text.length())));
    }

    private static long lineAt(String text, int index) {
        return 1 + text.chars().limit(index).filter(character -> character == '\n').count();
    }
}
