package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Reads the rows of a CSV file for tables, series and traces. The text is a {@link NormalizedText}.
 *
 * @param isStated whether the first line only states the separator, as Excel's {@code sep=;} does
 */
record CsvReader(Content content, char separator, boolean isStated) {
    private static final CsvFactory CSV = new CsvFactory();
    /** This feature also removes the blanks at the start of a line, which a table of text has to keep. */
    private static final CsvFactory TRIMMING = CsvFactory.builder().enable(CsvParser.Feature.SKIP_EMPTY_LINES).build();
    private static final Pattern STATED = Pattern.compile("\"?sep=(.)\"?\n");
    /** No text has this character, so each line is one cell. */
    private static final char NO_SEPARATOR = '\u0001';
    private static final Pattern BLANK_SEPARATED = Pattern.compile("\\s*[-+.,:0-9eETZ]+( +[-+.,0-9eE]+)+\\s*");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    /** What the cells contain. The line {@code 1,2;3} has two cells either way, but only a table of numbers prefers the semicolon. */
    enum Content {
        /** Any text below a header. No cell is changed. */
        TEXT,
        /** Numbers and dates, with or without a header. Blanks may separate the cells, and the cells lose their padding. */
        NUMBERS
    }

    /** Finds the separator in the beginning of the text. */
    static CsvReader of(Content content, String head) {
        var stated = STATED.matcher(head);
        return stated.lookingAt()
                ? new CsvReader(content, stated.group(1).charAt(0), true)
                : new CsvReader(content, content == Content.TEXT ? textSeparator(head) : numberSeparator(head), false);
    }

    /** Returns the first rows that are not empty. A table of numbers may have comments. Throws IllegalArgumentException. */
    List<TableRow> rows(String text, int maxRows) {
        var table = text;
        if (content == Content.NUMBERS) {
            table = table.replaceAll("(?m)^#(?!N/A).*", "");
            table = separator == ' ' ? table.replaceAll("(?m)^ +| +$", "").replaceAll(" +", " ") : table;
        }
        var rows = new ArrayList<TableRow>();
        read(Reader.of(table), row -> rows.add(row) && rows.size() < maxRows);
        return rows;
    }

    /** Passes on the rows that are not empty, until the receiver returns false. Throws IllegalArgumentException. */
    void read(Reader text, Predicate<TableRow> receiver) {
        int lastLine = 0;
        try (var parser = (content == Content.TEXT ? CSV : TRIMMING).createParser(text)) {
            parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
            var cells = new ArrayList<String>();
            int line = 0;
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING) {
                    line = cells.isEmpty() ? parser.currentTokenLocation().getLineNr() : line;
                    cells.add(content == Content.NUMBERS ? unpadded(parser.getText()) : parser.getText());
                } else if (token == JsonToken.END_ARRAY) {
                    if (!(isStated && line == 1) && !isEmpty(cells)
                            && !receiver.test(new TableRow(line, List.copyOf(cells)))) {
                        return;
                    }
                    lastLine = line;
                    cells.clear();
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "a quotation mark after line " + lastLine + " is not closed where its cell ends", e);
        }
    }

    /** A single column of numbers marks a missing value with {@code ""}, so such a row is not empty. */
    private boolean isEmpty(List<String> cells) {
        return cells.stream().allMatch(String::isBlank) && (content == Content.TEXT || cells.size() != 1);
    }

    /** The parser keeps quotation marks that follow a blank. Spreadsheets put an apostrophe before a number that is kept as text. */
    private static String unpadded(String text) {
        var cell = text.replace('\u00A0', ' ').replace('\u202F', ' ').strip();
        if (cell.length() > 1 && cell.startsWith("\"") && cell.endsWith("\"")) {
            return cell.substring(1, cell.length() - 1).strip();
        }
        return cell.startsWith("'") ? cell.substring(1) : cell;
    }

    /** Returns the separator that gives the most rows the same number of cells. */
    private static char textSeparator(String head) {
        char best = NO_SEPARATOR;
        int mostRows = 0;
        for (char candidate : "\t;,|".toCharArray()) {
            var rows = new ArrayList<TableRow>();
            try {
                new CsvReader(Content.TEXT, candidate, false).read(Reader.of(head),
                        row -> rows.add(row) && rows.size() < TextColumns.SAMPLE_ROWS);
            } catch (IllegalArgumentException e) {
                // The rows before the fault count. If this separator wins, the fault is reported when all rows are read.
            }
            var regular = TextColumns.regular(rows);
            if (regular.size() > mostRows && regular.getFirst().cells().size() > 1 && !areSentences(rows)) {
                best = candidate;
                mostRows = regular.size();
            }
        }
        return best;
    }

    /** One column of sentences or numbers with commas looks like a title above a table. */
    private static boolean areSentences(List<TableRow> rows) {
        return rows.getFirst().cells().size() == 1 && String.join("\t", rows.get(TextColumns.header(rows)).cells())
                .matches("(?s)[^\t]*(\t |[0-9]\t[0-9]).*");
    }

    /** A comma may also be part of a number, so any other separator that most lines have is preferred. */
    private static char numberSeparator(String head) {
        var lines = head.lines()
                .filter(line -> line.chars().anyMatch(Character::isDigit))
                .limit(TextColumns.SAMPLE_ROWS)
                .map(line -> QUOTED.matcher(line).replaceAll("x").strip())
                .toList();
        for (char candidate : "\t;|".toCharArray()) {
            if (2 * lines.stream().filter(line -> line.indexOf(candidate) >= 0).count() >= Math.max(1, lines.size())) {
                return candidate;
            }
        }
        boolean blanks = 2 * lines.stream()
                .filter(line -> BLANK_SEPARATED.matcher(line).matches() && !line.contains(", "))
                .count() > lines.size();
        return blanks ? ' ' : ',';
    }
}
