package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import java.util.List;
import java.util.stream.Collectors;

/** Markdown for a model to read. Nothing is escaped but the bars in a table, so that names and addresses stay as they are. */
final class MarkdownText {
    private final StringBuilder text = new StringBuilder();

    /** Throws UnreadableException once the text is too long. */
    void append(CharSequence more) {
        text.append(more);
        if (text.length() > Conversion.MAX_TEXT_CHARS) {
            throw UnreadableException.tooMuchText();
        }
    }

    /** Adds one space, unless the text ends with white space. */
    void space() {
        if (!text.isEmpty() && !Character.isWhitespace(text.charAt(text.length() - 1))) {
            text.append(' ');
        }
    }

    /** Makes the text end with at least that many line breaks. */
    void breakLine(int breaks) {
        int end = text.length();
        int present = 0;
        for (; end > 0 && Character.isWhitespace(text.charAt(end - 1)); end--) {
            present += text.charAt(end - 1) == '\n' ? 1 : 0;
        }
        text.setLength(end);
        text.repeat('\n', end == 0 ? 0 : Math.min(2, Math.max(breaks, present)));
    }

    /** The first row is the header. It leaves out the empty cells at the end of each other row. */
    void table(List<List<String>> rows) {
        int width = rows.stream().mapToInt(MarkdownText::width).max().orElse(0);
        boolean header = true;
        breakLine(2);
        for (var row : rows) {
            if (width(row) > 0) {
                append(row.subList(0, width(row))
                        .stream()
                        .map(cell -> cell.strip().replace("|", "\\|").replaceAll("\\s*\\R\\s*", "<br>"))
                        .collect(Collectors.joining(" | ", "| ", " |")));
                append(header ? " |".repeat(width - width(row)) + "\n|" + " --- |".repeat(width) + "\n" : "\n");
                header = false;
            }
        }
        breakLine(2);
    }

    private static int width(List<String> row) {
        int width = row.size();
        while (width > 0 && row.get(width - 1).isBlank()) {
            width--;
        }
        return width;
    }

    int length() {
        return text.length();
    }

    @Override
    public String toString() {
        return text.toString().strip();
    }
}
