package io.claudeflow.swarm.documents.table;

import com.fasterxml.jackson.core.JsonFactory;
import io.claudeflow.swarm.documents.sheet.WorkbookWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The formats in which a table is written. */
public enum TableFormat {
    CSV, XLSX, JSONL;

    /** Excel keeps no more digits of a number. */
    private static final int MAX_DIGITS = 15;

    /** By the extension of a file's name. */
    public static Optional<TableFormat> of(String fileName) {
        return Stream.of(values())
                .filter(format -> fileName.toUpperCase(Locale.ROOT).endsWith("." + format.name()))
                .findFirst();
    }

    public void write(OutputTable table, OutputStream out, Consumer<String> warnings) throws IOException {
        switch (this) {
            case CSV -> writeCsv(table, out);
            case XLSX -> writeWorkbook(table, out, warnings);
            case JSONL -> writeJsonLines(table, out);
        }
    }

    private static void writeCsv(OutputTable table, OutputStream out) throws IOException {
        // Without the byte order mark, Excel reads UTF-8 as Windows-1252.
        out.write("\uFEFF".getBytes(StandardCharsets.UTF_8));
        for (var lines = CsvWriter.linesLikeInput(table).iterator(); lines.hasNext();) {
            out.write((lines.next() + "\r\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void writeWorkbook(OutputTable table, OutputStream out, Consumer<String> warnings)
            throws IOException {
        WorkbookWriter.write(table.headings(),
                table.rows().stream().map(row -> row.stream().map(TableFormat::excelValue).toList()).toList(), out,
                warnings);
    }

    /** A number that Excel would change stays text. */
    private static Object excelValue(JsonCells.Cell cell) {
        if (cell.type() == JsonCells.Type.NUMBER && cell.text().matches("[-0-9.]+([eE][-+]?[0-9]{1,2})?")
                && new BigDecimal(cell.text()).stripTrailingZeros().precision() <= MAX_DIGITS) {
            return Double.valueOf(cell.text());
        }
        return cell.type() == JsonCells.Type.BOOLEAN ? Boolean.valueOf(cell.text()) : cell.text();
    }

    private static void writeJsonLines(OutputTable table, OutputStream out) throws IOException {
        try (var json = new JsonFactory().setRootValueSeparator("").createGenerator(out)) {
            for (var row : table.rows()) {
                json.writeStartObject();
                for (int column = 0; column < row.size(); column++) {
                    var cell = row.get(column);
                    json.writeFieldName(table.fields().get(column));
                    switch (cell.type()) {
                        case STRING -> json.writeString(cell.text());
                        case NULL -> json.writeNull();
                        default -> json.writeRawValue(cell.text());
                    }
                }
                json.writeEndObject();
                json.writeRaw('\n');
            }
        }
    }
}
