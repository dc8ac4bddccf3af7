package io.claudeflow.swarm.tables.table;

import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a table as CSV. Pure. */
public final class CsvWriter {
    /** What a spreadsheet would take for a formula. A number with a sign is none. */
    private static final Pattern FORMULA = Pattern
            .compile("(?![-+]([0-9][0-9., ]*([eE][-+]?[0-9]+)?)?$)\\s*[-=+@]|[\\t\\r]");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n]");
    private static final Pattern DECIMAL_COMMA = Pattern.compile("-?[0-9][0-9. ]*,[0-9]+( ?[^0-9,]{1,3})?");

    private CsvWriter() {}

    /** The form of standard output, with commas. */
    public static Stream<String> lines(OutputTable table) {
        return lines(table, ",", JsonCells.Cell::text);
    }

    /** With the semicolons and the decimal commas of the input, if it had them, because Excel then expects them. */
    static Stream<String> linesLikeInput(OutputTable table) {
        if (!table.semicolons()) {
            return lines(table);
        }

        boolean commas = table.rows()
                .stream()
                .flatMap(row -> row.stream().limit(table.inputColumns()))
                .anyMatch(cell -> DECIMAL_COMMA.matcher(cell.text()).matches());
        return lines(table, ";",
                cell -> commas && cell.type() == JsonCells.Type.NUMBER ? cell.text().replace('.', ',') : cell.text());
    }

    private static Stream<String> lines(OutputTable table, String separator, Function<JsonCells.Cell, String> text) {
        return Stream.concat(Stream.of(line(table.headings().stream(), separator)),
                table.rows().stream().map(row -> line(row.stream().map(text), separator)));
    }

    private static String line(Stream<String> cells, String separator) {
        return cells.map(cell -> FORMULA.matcher(cell).lookingAt() ? "'" + cell : cell)
                .map(cell -> NEEDS_QUOTES.matcher(cell).find() ? '"' + cell.replace("\"", "\"\"") + '"' : cell)
                .collect(Collectors.joining(separator));
    }
}
