package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.kit.text.JsonTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A CSV, TSV, JSON or Excel file whose rows become items.
 *
 * @param columns the heading of each field, in the file's order; the two differ where a heading is empty or repeated
 * @param rows each is a JSON object
 * @param semicolons whether it is a CSV file with that separator
 * @param typedRows the {@link TypedCells} of each row; empty if the file has only texts or is no workbook
 */
public record InputTable(Map<String, String> columns, List<String> rows, boolean semicolons, List<String> typedRows) {
    private static final int HEAD_BYTES = 128;
    /** The advice for formats that are not read, by their first bytes. */
    private static final Map<String, String> OTHER_FORMATS = Map.of(
            "PAR1[\\x00-\\x1F]|ARROW1\\x00",
            "it is a Parquet or Arrow file; read it with pandas or Polars, and pass the table to map in Python",
            "\\xD0\\xCF\\x11\\xE0", "it is an .xls workbook, or it has a password; save it as .xlsx without a password",
            "(?s)PK\\x03\\x04.*opendocument", "it is an OpenDocument file; save it as .xlsx or CSV",
            "SQLite format 3",
            "it is a database; export its table with: sqlite3 -header -csv FILE 'select * from TABLE'",
            "\\x1F\\x8B", "it is compressed; unpack it with gunzip",
            "%PDF-",
            "it is a PDF; to ask about documents, use swarm extract without --rows, or swarm task submit with --input and --each");

    /**
     * Throws IllegalArgumentException with the cause.
     *
     * @param sheet see {@link SheetRows#read}
     */
    public static InputTable read(byte[] saved, @Nullable String sheet, int maxRows, Consumer<String> notices) {
        var table = isWorkbook(saved, sheet)
                ? ofSheet(SheetRows.read(saved, sheet, maxRows, notices), notices)
                : ofText(MarkdownFence.content(NormalizedText.of(saved, notices), notices), maxRows, notices);
        require(!table.rows.isEmpty(), "it has no row below its header");
        require(table.rows.size() <= maxRows,
                "it has more than " + maxRows
                        + " rows; split it, or use swarm extract or map in Python, which take any number");
        return table;
    }

    /** Throws IllegalArgumentException for a format that is not read. It needs only the beginning of the file. */
    static boolean isWorkbook(byte[] saved, @Nullable String sheet) {
        var head = new String(saved, 0, Math.min(HEAD_BYTES, saved.length), StandardCharsets.ISO_8859_1);
        OTHER_FORMATS
                .forEach((signature, advice) -> require(!Pattern.compile(signature).matcher(head).lookingAt(), advice));
        boolean workbook = head.startsWith("PK\3\4");
        require(workbook || sheet == null, "--sheet needs an .xlsx workbook");
        return workbook;
    }

    static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }

    private static InputTable ofText(String text, int maxRows, Consumer<String> notices) {
        if (!isJson(text)) {
            var csv = CsvReader.of(CsvReader.Content.TEXT, text);
            var table = TextColumns.of(csv.rows(text, maxRows + TextColumns.SAMPLE_ROWS + 1), csv.separator());
            return of(table, table.header().width(), notices);
        }
        var table = new InputTable(new LinkedHashMap<>(), new ArrayList<>(), false, List.of());
        table.addJson(text, new StringReader(text), () -> table.rows.size() <= maxRows);
        return table;
    }

    /** It needs only the beginning of the text. */
    static boolean isJson(String text) {
        require(!Pattern.compile("\\s*\\[\\s*[\"\\[]").matcher(text).lookingAt(),
                "it is a JSON array of other values than objects; convert it with: jq -c '.[] | {value: .}'");
        return Pattern.compile("\\s*(\\[\\s*)?\\{").matcher(text).lookingAt();
    }

    /** A cell of a sheet is in its column for certain, so a column needs no heading. */
    private static InputTable ofSheet(TextColumns table, Consumer<String> notices) {
        return of(table, table.data().stream().mapToInt(TableRow::width).reduce(table.header().width(), Math::max),
                notices);
    }

    static InputTable of(TextColumns table, int width, Consumer<String> notices) {
        table.titles()
                .forEach(title -> notices
                        .accept("line " + title.line() + " is left out as a title: " + title.firstText()));
        DoubtfulRows.notices(table, true).forEach(notices);
        return of(table, width);
    }

    static InputTable of(TextColumns table, int width) {
        var columns = new LinkedHashMap<String, String>();
        for (int column = 0; column < width; column++) {
            var heading = table.header().cell(column).replaceAll("^[\\h\\v]+|[\\h\\v]+$", "");
            var field = heading;
            while (field.isBlank() || columns.containsKey(field)) {
                field = (field + " (column " + (column + 1) + ")").strip();
            }
            columns.put(field, heading);
        }
        var fields = List.copyOf(columns.keySet());
        var typedRows = table.data().stream().allMatch(row -> row.values().isEmpty())
                ? List.<String>of()
                : table.data().stream().map(row -> TypedCells.json(fields, row)).toList();
        return new InputTable(columns, table.data().stream().map(row -> json(fields, row)).toList(),
                table.separator() == ';', typedRows);
    }

    private static String json(List<String> fields, TableRow row) {
        if (row.width() > fields.size()) {
            throw new IllegalArgumentException(
                    "line " + row.line() + " has " + row.width() + " cells, but the header has " + fields.size()
                            + "; remove what is above the header, name every column, and put a cell that contains the separator in quotation marks");
        }
        var object = JsonNodeFactory.instance.objectNode();
        fields.forEach(field -> object.put(field, row.cell(object.size())));
        return JsonTree.text(object);
    }

    /**
     * Adds the objects of a JSON array or of JSON Lines.
     *
     * @param head the beginning of the text
     * @param goesOn is asked before each row
     */
    void addJson(String head, Reader text, BooleanSupplier goesOn) {
        if (head.stripLeading().startsWith("[")) {
            addArray(text, goesOn);
            return;
        }
        var lines = new BufferedReader(text).lines().iterator();
        for (int number = 1; lines.hasNext() && goesOn.getAsBoolean(); number++) {
            var line = lines.next().strip();
            if (!line.isEmpty()) {
                add(line, "line " + number);
            }
        }
    }

    private void addArray(Reader text, BooleanSupplier goesOn) {
        int elements = 0;
        try (var parser = JsonCells.JSON.createParser(text)) {
            parser.nextToken();
            while (goesOn.getAsBoolean()) {
                if (parser.nextToken() == JsonToken.END_ARRAY) {
                    require(parser.nextToken() == null, "more text follows its JSON array");
                    return;
                }
                add(JsonCells.nested(parser), "element " + (elements + 1));
                elements++;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("it is not valid JSON after element " + elements, e);
        }
    }

    private void add(String json, String place) {
        var cells = JsonCells.of(json);
        require(!cells.isEmpty(), place + " is not a JSON object with at least one field");
        cells.keySet().forEach(field -> columns.put(field, field));
        rows.add(json);
    }
}
