package io.claudeflow.swarm.tables.table;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.tables.book.Book;
import io.claudeflow.swarm.tables.book.StoreState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The formats in which a table is written. */
public enum TableFormat {
    CSV,
    XLSX,
    JSONL;

    /** By the extension of a file's name. */
    public static Optional<TableFormat> of(String fileName) {
        return Stream.of(values())
                .filter(format -> fileName.toUpperCase(Locale.ROOT).endsWith("." + format.name()))
                .findFirst();
    }

    public void write(OutputTable table, OutputStream out, Consumer<String> warnings) throws IOException {
        switch (this) {
            case CSV -> writeCsv(table, out);
            case XLSX -> {
                try (var book = Book.blank()) {
                    book.keep(table.rules());
                    book.write(WorkbookDrafts.of(table), StoreState.COMPLETE, out).warnings().forEach(warnings);
                }
            }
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

    private static String sources(List<JsonCells.Cell> row, OutputTable.Lookup lookup) {
        var sources = JsonNodeFactory.instance.objectNode().put("status", lookup.status());
        var values = sources.putObject("values");
        row.forEach(cell -> cell.sources().forEach(source -> values.set(source.pointer(), source.facts())));
        return sources.toString();
    }

    private static void writeJsonLines(OutputTable table, OutputStream out) throws IOException {
        var sourcesField = "sources";
        while (table.fields().contains(sourcesField)) {
            sourcesField = "result." + sourcesField;
        }
        try (var json = new JsonFactory().setRootValueSeparator("").createGenerator(out)) {
            for (int at = 0; at < table.rows().size(); at++) {
                var row = table.rows().get(at);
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
                if (table.origin(at).lookup() != OutputTable.Lookup.NONE) {
                    json.writeFieldName(sourcesField);
                    json.writeRawValue(sources(row, table.origin(at).lookup()));
                }
                json.writeEndObject();
                json.writeRaw('\n');
            }
        }
    }
}
