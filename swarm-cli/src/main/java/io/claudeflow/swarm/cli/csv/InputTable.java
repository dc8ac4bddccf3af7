package io.claudeflow.swarm.cli.csv;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A CSV, TSV or JSON Lines file whose rows become items.
 *
 * @param columns the heading of each field, in the file's order; the two differ where a heading is empty or repeated
 * @param rows each is a JSON object
 */
public record InputTable(Map<String, String> columns, List<String> rows) {
    /** Throws IllegalArgumentException with the cause. */
    public static InputTable read(byte[] saved, int maxRows, Consumer<String> notices) {
        var text = CsvRows.decode(saved);
        if (Pattern.compile("\\s*\\[\\s*\\{").matcher(text).lookingAt()) {
            throw new IllegalArgumentException(
                    "it is a JSON array; convert it to one object on each line with: jq -c '.[]'");
        }
        var table = Pattern.compile("\\s*\\{").matcher(text).lookingAt()
                ? ofJsonLines(text, maxRows)
                : of(TextColumns.of(text, maxRows), notices);
        if (table.rows.isEmpty()) {
            throw new IllegalArgumentException("it has no row below its header");
        }
        if (table.rows.size() > maxRows) {
            throw new IllegalArgumentException(
                    "it has more than " + maxRows + " rows; split it, or use map in Python, which takes any number");
        }
        return table;
    }

    private static InputTable of(TextColumns table, Consumer<String> notices) {
        table.titles()
                .forEach(title -> notices.accept("line " + title.line() + " is left out as a title: " + title.cell(0)));
        var columns = new LinkedHashMap<String, String>();

        for (var heading : table.header().cells().subList(0, table.header().width())) {
            var field = heading;
            while (field.isBlank() || columns.containsKey(field)) {
                field = (field + " (column " + (columns.size() + 1) + ")").strip();
            }
            columns.put(field, heading);
        }
        return new InputTable(columns, table.data().stream().map(row -> json(columns.keySet(), row)).toList());
    }

    private static String json(Set<String> fields, CsvRows.Row row) {
        if (row.width() > fields.size()) {
            throw new IllegalArgumentException(
                    "line " + row.line() + " has " + row.width() + " cells, but the header has " + fields.size()
                            + "; remove what is above the header, name every column, and put a cell that contains the separator in quotation marks");
        }
        var object = JsonNodeFactory.instance.objectNode();
        fields.forEach(field -> object.put(field, row.cell(object.size())));
        return object.toString();
    }

    private static InputTable ofJsonLines(String text, int maxRows) {
        var table = new InputTable(new LinkedHashMap<>(), new ArrayList<>());
        var lines = text.lines().iterator();
        for (int number = 1; lines.hasNext() && table.rows.size() <= maxRows; number++) {
            var line = lines.next().strip();
            if (!line.isEmpty()) {
                var cells = JsonCells.of(line);
                if (cells.isEmpty()) {
                    throw new IllegalArgumentException(
                            "line " + number + " is not a JSON object with at least one field");
                }
                cells.keySet().forEach(field -> table.columns.put(field, field));
                table.rows.add(line);
            }
        }
        return table;
    }
}
