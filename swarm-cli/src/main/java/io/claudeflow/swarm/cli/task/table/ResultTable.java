package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.table.JsonCells;
import io.claudeflow.swarm.documents.table.JsonCells.Cell;
import io.claudeflow.swarm.documents.table.OutputTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The runs of a task as a table. Each row has the run's item (or the columns of its input row), a column for each field of the results, and any error or
 * warning. This class has no side effects.
 */
public final class ResultTable {
    /** These column names are reserved. A field of the results never gets one of them, even if the table does not have that column. */
    private static final Set<String> STATUS_COLUMNS = Set.of("error", "warning");
    private static final Set<String> ITEM_COLUMNS = Set.of("subtask", "item", "phase", "result");

    private record Row(JsonNode run, Map<String, Cell> input, Map<String, Cell> answer) {
        static Row of(JsonNode run) {
            return new Row(run, JsonCells.of(run.path("data").asText()), JsonCells.of(run.path("result").asText()));
        }

        String text(String field) {
            return run.path(field).asText("");
        }

        /** Returns the cell for a result that is not a JSON object. */
        Cell plainResult(boolean json) {
            var plain = Cell.of(answer.isEmpty() ? text("result").stripTrailing() : "");
            return json ? JsonCells.value(plain.text()).orElse(plain) : plain;
        }

        String error() {
            return run.path("message").asText(run.path("resultTruncated").asBoolean() ? "the result is cut" : "");
        }

        String warning() {
            return run.path("warnings").valueStream().map(JsonNode::asText).collect(Collectors.joining("; "));
        }
    }

    private record Column(String heading, String field, Function<Row, Cell> cell) {}

    private ResultTable() {}

    public static OutputTable of(ItemResults results) {
        var rows = results.runs().stream().map(Row::of).toList();
        boolean itemsAreRows = !results.columns().isEmpty();
        var columns = itemsAreRows ? new ArrayList<Column>() : itemColumns(rows);
        results.columns()
                .forEach((field, heading) -> columns
                        .add(new Column(heading, field, row -> row.input().getOrDefault(field, Cell.EMPTY))));
        rows.stream()
                .flatMap(row -> row.answer().keySet().stream())
                .distinct()
                .forEach(field -> addColumn(columns,
                        STATUS_COLUMNS.contains(field) || !itemsAreRows && ITEM_COLUMNS.contains(field)
                                ? "result." + field
                                : field,
                        row -> row.answer().getOrDefault(field, Cell.EMPTY)));
        if (rows.stream().anyMatch(row -> !row.plainResult(false).text().isEmpty())) {
            addColumn(columns, "result", row -> row.plainResult(results.jsonAnswers()));
        }
        addColumn(columns, "error",
                row -> Cell.of(itemsAreRows && row.error().isEmpty() && !row.text("phase").equals("Completed")
                        ? row.text("phase")
                        : row.error()));
        if (itemsAreRows || rows.stream().anyMatch(row -> !row.warning().isEmpty())) {
            addColumn(columns, "warning", row -> Cell.of(row.warning()));
        }
        return new OutputTable(columns.stream().map(Column::heading).toList(),
                columns.stream().map(Column::field).toList(),
                rows.stream().map(row -> columns.stream().map(column -> column.cell().apply(row)).toList()).toList(),
                results.columns().size(), results.semicolons());
    }

    private static List<Column> itemColumns(List<Row> rows) {
        var columns = new ArrayList<Column>();
        if (rows.stream().map(row -> row.text("subtask")).distinct().count() > 1) {
            addColumn(columns, "subtask", row -> Cell.of(row.text("subtask")));
        }
        addColumn(columns, "item", row -> Cell.of(row.text(row.run().has("data") ? "data" : "item")));
        addColumn(columns, "phase", row -> Cell.of(row.text("phase")));
        return columns;
    }

    private static void addColumn(List<Column> columns, String heading, Function<Row, Cell> cell) {
        if (columns.stream().anyMatch(column -> column.heading().equals(heading) || column.field().equals(heading))) {
            addColumn(columns, "result." + heading, cell);
        } else {
            columns.add(new Column(heading, heading, cell));
        }
    }
}
