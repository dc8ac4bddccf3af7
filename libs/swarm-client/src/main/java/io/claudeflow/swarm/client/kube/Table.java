package io.claudeflow.swarm.client.kube;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A server-side Table (meta.k8s.io/v1) with the columns that kubectl prints.
 *
 * @param resourceVersion where a watch continues; empty in an event of a watch
 */
public record Table(List<Column> columns, List<Row> rows, String resourceVersion) {
    /** Media type that requests a Table; a server without one for the kind answers with the plain list. */
    public static final String ACCEPT = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

    public Table {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    /** A column; kubectl shows those of priority 0, and all with {@code -o wide}. */
    public record Column(String name, int priority) {}

    /** A row and the object that it describes. */
    public record Row(String namespace, String name, String resourceVersion, List<String> cells) {
        public Row {
            cells = List.copyOf(cells);
        }
    }

    /** Reads a Table. In a watch, only the first event has column definitions. */
    public static Table read(JsonNode json) {
        var columns = new ArrayList<Column>();
        for (var definition : json.path("columnDefinitions")) {
            columns.add(new Column(definition.path("name").asText(), definition.path("priority").asInt()));
        }
        var rows = new ArrayList<Row>();
        for (var row : json.path("rows")) {
            var cells = new ArrayList<String>();
            row.path("cells").forEach(cell -> cells.add(cell(cell)));
            var meta = row.path("object").path("metadata");
            rows.add(new Row(meta.path("namespace").asText(""), meta.path("name").asText(""),
                    meta.path("resourceVersion").asText(""), cells));
        }
        return new Table(columns, rows, json.path("metadata").path("resourceVersion").asText(""));
    }

    private static String cell(JsonNode cell) {
        if (cell.isMissingNode() || cell.isNull()) {
            return "";
        }
        var text = cell.isValueNode() ? cell.asText() : cell.toString();
        int line = text.indexOf('\n');
        return line < 0 ? text : text.substring(0, line) + "...";
    }

    /** Header cells as kubectl writes them. */
    public static List<String> header(List<Column> columns, boolean wide) {
        return columns.stream()
                .filter(column -> wide || column.priority() == 0)
                .map(column -> column.name().toUpperCase(Locale.ROOT))
                .toList();
    }

    /** The visible cells of a row. */
    public static List<String> shown(List<Column> columns, Row row, boolean wide) {
        var shown = new ArrayList<String>();
        for (int i = 0; i < row.cells().size(); i++) {
            if (wide || i >= columns.size() || columns.get(i).priority() == 0) {
                shown.add(row.cells().get(i));
            }
        }
        return shown;
    }
}
