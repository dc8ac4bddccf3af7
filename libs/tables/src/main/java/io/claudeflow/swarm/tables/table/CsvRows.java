package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.documents.text.Encodings;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The rows of a text with separated values.
 *
 * @param separator between cells; a space stands for any run of blanks
 */
record CsvRows(char separator, List<Row> rows) {
    private static final CsvFactory CSV = CsvFactory.builder().enable(CsvParser.Feature.SKIP_EMPTY_LINES).build();
    static final String NOT_TEXT = "it is not a text file; save a spreadsheet as CSV first";
    /** Excel's way to state the separator. */
    static final Pattern STATED = Pattern.compile("\"?sep=(.)\"?(?=\n)");
    private static final Pattern BLANK_SEPARATED = Pattern.compile("\\s*[-+.,:0-9eETZ]+( +[-+.,0-9eE]+)+\\s*");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
    /** The separator is chosen by this many lines. */
    private static final int SAMPLE = 200;

    /**
     * @param line its number in the file, from 1
     * @param values those of a workbook's cells that are no texts, by their column
     */
    record Row(int line, List<String> cells, Map<Integer, CellValue> values) {
        Row(int line, List<String> cells) {
            this(line, cells, Map.of());
        }

        /** Returns the row with only these columns. */
        Row only(List<Integer> columns) {
            var kept = new HashMap<Integer, CellValue>();
            for (int at = 0; at < columns.size(); at++) {
                var value = values.get(columns.get(at));
                if (value != null) {
                    kept.put(at, value);
                }
            }
            return new Row(line, columns.stream().map(this::cell).toList(), kept);
        }

        String firstText() {
            return cells.stream().filter(cell -> !cell.isBlank()).findFirst().orElse("").strip();
        }

        /** Empty beyond the row's end. */
        String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }

        /** The number of cells, without the empty ones at the end. */
        int width() {
            int width = cells.size();
            while (width > 0 && cells.get(width - 1).isEmpty()) {
                width--;
            }
            return width;
        }
    }

    /** Throws IllegalArgumentException for a binary file. */
    static String decode(byte[] saved, Consumer<String> notices) {
        return normalized(Encodings.decode(saved, null, notices));
    }

    /** Unifies the ends of lines, and removes byte order marks. Throws IllegalArgumentException for the text of a binary file. */
    static String normalized(String text) {
        if (text.indexOf(0) >= 0) {
            throw new IllegalArgumentException(NOT_TEXT);
        }
        return text.replace("\uFEFF", "").replace("\u001A", "").replaceAll("\r+\n?", "\n");
    }

    /** Leaves out comments and empty rows. Throws IllegalArgumentException. */
    static CsvRows of(String text) {
        var stated = STATED.matcher(text);
        char separator = stated.lookingAt() ? stated.group(1).charAt(0) : separator(text);
        var content = (stated.lookingAt() ? text.substring(stated.end()) : text).replaceAll("(?m)^#(?!N/A).*", "");
        content = separator == ' ' ? content.replaceAll("(?m)^ +| +$", "").replaceAll(" +", " ") : content;
        var rows = new ArrayList<Row>();
        parse(CSV, content, separator, row -> {
            var cells = row.cells().stream().map(CsvRows::unquoted).toList();
            // A single empty cell was written as "", which is how a table of one column marks a missing value.
            if (cells.size() == 1 || cells.stream().anyMatch(cell -> !cell.isEmpty())) {
                rows.add(new Row(row.line(), cells));
            }
            return true;
        });
        return new CsvRows(separator, rows);
    }

    /** Passes on the rows until the receiver returns false. Throws IllegalArgumentException. */
    static void parse(CsvFactory format, String text, char separator, Predicate<Row> receiver) {
        parse(format, new StringReader(text), separator, receiver);
    }

    /** The same for a text that is read as it is needed. */
    static void parse(CsvFactory format, Reader text, char separator, Predicate<Row> receiver) {
        int lastLine = 0;
        try (var parser = format.createParser(text)) {
            parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
            var cells = new ArrayList<String>();
            int line = 0;
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING) {
                    line = cells.isEmpty() ? parser.currentTokenLocation().getLineNr() : line;
                    cells.add(parser.getText());
                } else if (token == JsonToken.END_ARRAY) {
                    if (!receiver.test(new Row(line, List.copyOf(cells)))) {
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

    /** The parser keeps quotation marks that follow a blank. Spreadsheets put an apostrophe before a number that is kept as text. */
    private static String unquoted(String text) {
        var cell = text.replace('\u00A0', ' ').replace('\u202F', ' ').strip();
        if (cell.length() > 1 && cell.startsWith("\"") && cell.endsWith("\"")) {
            return cell.substring(1, cell.length() - 1).strip();
        }
        return cell.startsWith("'") ? cell.substring(1) : cell;
    }

    /** A comma may also be part of a number, so any other separator that most lines have is preferred. */
    private static char separator(String text) {
        var lines = text.lines()
                .filter(line -> line.chars().anyMatch(Character::isDigit))
                .limit(SAMPLE)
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
