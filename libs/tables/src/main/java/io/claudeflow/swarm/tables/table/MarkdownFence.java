package io.claudeflow.swarm.tables.table;

import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds a table that was copied from a chat or a README together with its code fence. */
final class MarkdownFence {
    static final Pattern LINE = Pattern.compile("(?m)^ {0,3}(?:`{3,}|~{3,}) ?\\w* *$");
    /** With more lines before or after it, a fence is more likely a part of the table. */
    static final int MAX_LINES_OF_PROSE = 3;

    private MarkdownFence() {}

    /** Returns the content of the fence with its lines at their numbers, or the whole text if no fence is around it. */
    static String content(String text, Consumer<String> notices) {
        var fence = LINE.matcher(text);
        if (!fence.find()) {
            return text;
        }
        var before = text.substring(0, fence.start());
        int start = fence.end();
        var closing = fence.reset().results().reduce((_, later) -> later).orElseThrow();
        int end = closing.start();
        // After a quotation mark, the fence may be inside a cell.
        if (end < start || before.contains("\"") || !isShort(before) || !isShort(text.substring(closing.end()))) {
            return text;
        }
        int linesBefore = (int) before.lines().count();
        notices.accept("the lines " + (linesBefore + 1) + " and " + (text.substring(0, end).lines().count() + 1)
                + " are a Markdown fence, so only the lines between them are read");
        return "\n".repeat(linesBefore) + text.substring(start, end);
    }

    private static boolean isShort(String prose) {
        return prose.lines().filter(line -> !line.isBlank()).count() <= MAX_LINES_OF_PROSE;
    }
}
