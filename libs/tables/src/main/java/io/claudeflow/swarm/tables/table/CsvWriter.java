package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes a table as CSV. Pure. */
public final class CsvWriter {
    private static final CsvFactory CSV = CsvFactory.builder()
            .enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
            .build();
    /** What a spreadsheet would take for a formula. A number with a sign is not a formula. */
    private static final Pattern FORMULA = Pattern
            .compile("(?![-+]([0-9][0-9., ]*([eE][-+]?[0-9]+)?)?$)\\s*[-=+@]|[\\t\\r]");
    /** A spreadsheet may split a line at another separator than the written one, and a part of a cell could then become a formula. */
    private static final Pattern ANY_SEPARATOR = Pattern.compile("[,;\\t]");
    private static final Pattern DECIMAL_COMMA = Pattern.compile("-?[0-9][0-9. ]*,[0-9]+( ?[^0-9,]{1,3})?");

    private CsvWriter() {}

    /** The form of standard output, with commas. */
    public static Stream<String> lines(OutputTable table) {
        return lines(table, ',', JsonCells.Cell::text);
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
        return lines(table, ';',
                cell -> commas && cell.type() == JsonCells.Type.NUMBER ? cell.text().replace('.', ',') : cell.text());
    }

    private static Stream<String> lines(OutputTable table, char separator, Function<JsonCells.Cell, String> text) {
        return Stream.concat(Stream.of(line(table.headings().stream(), separator)),
                table.rows().stream().map(row -> line(row.stream().map(text), separator)));
    }

    private static String line(Stream<String> cells, char separator) {
        var line = new StringWriter();
        try (var csv = CSV.createGenerator(line)) {
            csv.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator).withLineSeparator(""));
            csv.writeStartArray();
            for (var cell : cells.toList()) {
                csv.configure(CsvGenerator.Feature.ALWAYS_QUOTE_STRINGS, ANY_SEPARATOR.matcher(cell).find());
                csv.writeString(FORMULA.matcher(cell).lookingAt() ? "'" + cell : cell);
            }
            csv.writeEndArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line.toString();
    }
}
