package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.documents.InvoiceData;
import io.claudeflow.swarm.documents.Passage;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A page, a file without pages, or a cell of a row. Only one thread may use it. */
final class Section {
    private static final int EXCERPT_CHARS = 40;
    /** A label may be this far from its value, with spaces between them. */
    private static final int LINE_CHARS = 240;
    private static final Pattern GAP = Pattern.compile("\\h{2,}");
    private static final Pattern WIDE_SEPARATOR = Pattern.compile("(?<=[０-９])[，．](?=[０-９])");
    private static final Pattern CSV_HEADER = Pattern
            .compile("[^,;\\n]{0,80}(?:,[^,;\\s\\d][^,;\\n]{0,80}){1,200}+\\n");
    /** A bank's export names its account above the header. Any text may have such a line, so it needs three columns. */
    private static final Pattern LATER_CSV_HEADER = Pattern
            .compile("(?m)^[^,;\\n]{0,80}+(?:,[^,;\\s\\d][^,;\\n]{0,80}+){2,200}+\\n");
    private static final int MAX_PREAMBLE_CHARS = 2_000;

    final int index;
    final Passage passage;
    /** Whether it is a number of JSON, which always has a decimal point. */
    final boolean numeric;
    /** The text to search. Its characters have the same offsets as those of the passage. */
    final String text;
    private final String column;
    private @Nullable BitSet numberStarts;
    private int cursor;
    private int cursorLine = 1;

    Section(int index, Passage passage, String column, boolean numeric) {
        this.index = index;
        this.passage = passage;
        this.column = column;
        this.numeric = numeric;
        text = withPlainSeparators(
                passage.page() == 0 && column.isEmpty() ? withCells(passage.text()) : passage.text());
    }

    /** Leaves out the data of an electronic invoice, which repeat its pages. */
    static List<Section> of(List<Passage> passages) {
        return IntStream.range(0, passages.size())
                .filter(at -> !InvoiceData.isIn(passages.get(at)))
                .mapToObj(at -> new Section(at, passages.get(at), "", false))
                .toList();
    }

    /** Arabic and full-width digits have separators of their own. Between other digits, a full-width comma separates the entries of a list. */
    static String withPlainSeparators(String text) {
        var plain = text.replace('٬', ',').replace('٫', '.');
        return plain.contains("，") || plain.contains("．")
                ? WIDE_SEPARATOR.matcher(plain).replaceAll(match -> match.group().equals("，") ? "," : ".")
                : plain;
    }

    private static String withCells(String text) {
        if (CSV_HEADER.matcher(text).lookingAt()) {
            return withTabs(text);
        }
        var header = LATER_CSV_HEADER.matcher(text).region(0, Math.min(text.length(), MAX_PREAMBLE_CHARS));
        if (!header.find()) {
            return text;
        }
        long separators = tabs(withTabs(header.group()));
        return text.substring(0, header.start()) + Stream.of(text.substring(header.start()).split("\n", -1))
                .map(line -> tabs(withTabs(line)) == separators ? withTabs(line) : line)
                .collect(Collectors.joining("\n"));
    }

    private static long tabs(String line) {
        return line.chars().filter(one -> one == '\t').count();
    }

    /** In a CSV file, {@code 3,45} is two numbers. */
    private static String withTabs(String csv) {
        var tabbed = new StringBuilder(csv);
        boolean quoted = false;
        for (int at = 0; at < csv.length(); at++) {
            quoted ^= csv.charAt(at) == '"';
            if (!quoted && csv.charAt(at) == ',') {
                tabbed.setCharAt(at, '\t');
            }
        }
        return tabbed.toString();
    }

    /** The offsets of the digits that follow neither a digit, nor a digit and its separator. Each form of a date is tried at all of them. */
    BitSet numberStarts() {
        if (numberStarts == null) {
            numberStarts = new BitSet();
            for (int at = 0; at < text.length(); at++) {
                if (Characters.isDigit(text, at)) {
                    if (".,/".indexOf(Characters.at(text, at - 1)) < 0 || !Characters.isDigit(text, at - 2)) {
                        numberStarts.set(at);
                    }
                    at = Characters.endOfDigits(text, at);
                }
            }
        }
        return numberStarts;
    }

    /** It counts from the offset of the last call, so a pass over the text takes linear time. */
    int line(int offset) {
        while (cursor < offset) {
            cursorLine += text.charAt(cursor++) == '\n' ? 1 : 0;
        }
        while (cursor > offset) {
            cursorLine -= text.charAt(--cursor) == '\n' ? 1 : 0;
        }
        return cursorLine;
    }

    Place place(int line, int start, int end) {
        int matchEnd = Math.min(end, start + LINE_CHARS);
        var before = excerpt(start - LINE_CHARS, start);
        before = before.substring(before.lastIndexOf('\n') + 1).stripLeading();
        var after = excerpt(matchEnd, matchEnd + LINE_CHARS).lines().findFirst().orElse("").stripTrailing();
        return new Place(passage.file(), passage.page(), line, column,
                before.length() > EXCERPT_CHARS
                        ? "…" + Characters.slice(before, before.length() - EXCERPT_CHARS, before.length())
                        : before,
                excerpt(start, matchEnd),
                after.length() > EXCERPT_CHARS ? Characters.slice(after, 0, EXCERPT_CHARS) + "…" : after);
    }

    private String excerpt(int from, int to) {
        return GAP.matcher(Characters.slice(passage.text(), from, to)).replaceAll("  ");
    }
}
