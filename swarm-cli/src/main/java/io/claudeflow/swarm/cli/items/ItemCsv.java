package io.claudeflow.swarm.cli.items;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.csv.JsonCells;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the runs of a task as CSV: the item or the columns of its row, a column for each field of the results, and what went wrong. */
public final class ItemCsv {
    /** What a spreadsheet would take for a formula. A number with a sign is none. */
    private static final Pattern FORMULA = Pattern
            .compile("(?![-+]([0-9][0-9., ]*([eE][-+]?[0-9]+)?)?$)\\s*[-=+@]|[\\t\\r]");
    private static final Set<String> OWN_COLUMNS = Set.of("subtask", "item", "phase", "result", "error");

    private ItemCsv() {}

    private record Row(JsonNode run, Map<String, String> input, Map<String, String> answer) {
        static Row of(JsonNode run) {
            return new Row(run, JsonCells.of(run.path("data").asText()), JsonCells.of(run.path("result").asText()));
        }

        String text(String field) {
            return run.path(field).asText("");
        }

        String plainResult() {
            return answer.isEmpty() ? text("result").stripTrailing() : "";
        }

        String error() {
            return run.path("message").asText(run.path("resultTruncated").asBoolean() ? "the result is cut" : "");
        }

        String warning() {
            return run.path("warnings").valueStream().map(JsonNode::asText).collect(Collectors.joining("; "));
        }
    }

    private record Column(String heading, Function<Row, String> cell) {}

    public static Stream<String> lines(ItemResults results) {
        var rows = results.runs().stream().map(Row::of).toList();
        boolean table = !results.columns().isEmpty();
        var columns = table ? new ArrayList<Column>() : itemColumns(rows);
        results.columns()
                .forEach((field, heading) -> columns
                        .add(new Column(heading, row -> row.input().getOrDefault(field, ""))));
        rows.stream()
                .flatMap(row -> row.answer().keySet().stream())
                .distinct()
                .forEach(field -> add(columns,
                        (table ? field.equals("error") || field.equals("warning") : OWN_COLUMNS.contains(field))
                                ? "result." + field
                                : field,
                        row -> row.answer().getOrDefault(field, "")));
        if (rows.stream().anyMatch(row -> !row.plainResult().isEmpty())) {
            add(columns, "result", Row::plainResult);
        }
        add(columns, "error",
                row -> table && row.error().isEmpty() && !row.text("phase").equals("Completed")
                        ? row.text("phase")
                        : row.error());
        if (table || rows.stream().anyMatch(row -> !row.warning().isEmpty())) {
            add(columns, "warning", Row::warning);
        }
        return Stream.concat(Stream.of(line(columns.stream().map(Column::heading))),
                rows.stream().map(row -> line(columns.stream().map(column -> column.cell().apply(row)))));
    }

    private static List<Column> itemColumns(List<Row> rows) {
        var columns = new ArrayList<Column>();
        if (rows.stream().map(row -> row.text("subtask")).distinct().count() > 1) {
            add(columns, "subtask", row -> row.text("subtask"));
        }
        add(columns, "item", row -> row.text(row.run().has("data") ? "data" : "item"));
        add(columns, "phase", row -> row.text("phase"));
        return columns;
    }

    private static void add(List<Column> columns, String heading, Function<Row, String> cell) {
        if (columns.stream().anyMatch(column -> column.heading().equals(heading))) {
            add(columns, "result." + heading, cell);
        } else {
            columns.add(new Column(heading, cell));
        }
    }

    private static String line(Stream<String> cells) {
        return cells.map(cell -> FORMULA.matcher(cell).lookingAt() ? "'" + cell : cell)
                .map(cell -> cell.matches("[^\",;\\t\\r\\n]*") ? cell : '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(","));
    }
}
