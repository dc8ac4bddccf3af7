package io.claudeflow.swarm.jobs.table.layout;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart.Key;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.OutputTable.Lookup;
import io.claudeflow.swarm.tables.table.TypedCells;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runs of a task as a table. Each row has the run's item (or the columns of its input row), a column for each field of the results, and any error or
 * warning. With {@link Explode}, a run can have several rows. This class has no side effects.
 */
public final class ResultTable {
    static final String RECORD_COLUMN = "record";
    /** These column names are reserved. A field of the results never gets one of them, even if the table does not have that column. */
    private static final Set<String> STATUS_COLUMNS = Set.of("error", "warning");
    private static final Set<String> ITEM_COLUMNS = Set.of("subtask", "item", "phase", "result");

    /** @param answer by the fields that lead to each value */
    private record Row(JsonNode run, Map<String, Cell> input, Map<List<String>, Cell> answer, List<AnswerPart> parts,
            OutputTable.Origin origin) {
        String text(String field) {
            return run.path(field).asText("");
        }

        String error() {
            return run.path("message").asText(run.path("resultTruncated").asBoolean() ? "the result is cut" : "");
        }

        String warning() {
            return run.path("warnings").valueStream().map(JsonNode::asText).collect(Collectors.joining("; "));
        }
    }

    private record Column(String heading, String field, Function<Row, Cell> cell) {}

    /** What decides the columns, from one pass over all rows. */
    private static final class Survey {
        private final List<OutputTable.Origin> origins = new ArrayList<>();
        private final Map<List<String>, Key> keys = new LinkedHashMap<>();
        private final Set<String> subtasks = new HashSet<>();
        private boolean hasWarnings;

        void add(Row row) {
            origins.add(row.origin());
            // If the exploded field is a list of single values in one answer and a single value in another, the column is that of the list.
            row.parts()
                    .forEach(part -> keys.merge(part.key().fields(), part.key(),
                            (first, next) -> next.path().length() > first.path().length() ? next : first));
            subtasks.add(row.text("subtask"));
            hasWarnings = hasWarnings || !row.warning().isEmpty();
        }
    }

    private ResultTable() {}

    public static OutputTable of(ItemResults results) {
        var runs = results.runs();
        var rowsOfRuns = StoredRuns.view(runs, runs.size(), at -> rows(results, at).toList());
        var survey = new Survey();
        var firstRows = new int[runs.size()];
        for (int at = 0; at < runs.size(); at++) {
            firstRows[at] = survey.origins.size();
            rowsOfRuns.get(at).forEach(survey::add);
        }
        var origins = survey.origins;
        boolean itemsAreRows = !results.columns().isEmpty();
        var columns = itemsAreRows ? new ArrayList<Column>() : itemColumns(survey);
        results.columns()
                .forEach((field, heading) -> columns
                        .add(new Column(heading, field, row -> row.input().getOrDefault(field, Cell.EMPTY))));
        boolean hasSources = origins.stream().anyMatch(origin -> origin.lookup() != Lookup.NONE);
        if (results.schemas().values().stream().anyMatch(schema -> AnswerSchema.of(schema).hasRecords())) {
            addColumn(columns, RECORD_COLUMN, row -> WorkbookTabs.position(row.origin(), 2));
        }
        var paths = new LinkedHashMap<String, String>();
        var shown = new HashMap<List<String>, String>();
        for (var key : answerKeys(results, survey)) {
            var field = key.name();
            boolean reserved = STATUS_COLUMNS.contains(field) || !itemsAreRows && ITEM_COLUMNS.contains(field)
                    || hasSources && field.equals("sources");
            var heading = reserved ? "result." + field : field;
            var absent = key.fields().isEmpty() ? Cell.of("") : Cell.EMPTY;
            addColumn(columns, key.fields().isEmpty() ? "result" : heading,
                    row -> row.answer().getOrDefault(key.fields(), absent));
            paths.put(columns.getLast().field(), key.path());
            shown.put(key.fields(), columns.getLast().field());
        }
        addColumn(columns, "error",
                row -> Cell.of(itemsAreRows && row.error().isEmpty() && !row.text("phase").equals("Completed")
                        ? row.text("phase")
                        : row.error()));
        if (itemsAreRows || survey.hasWarnings) {
            addColumn(columns, "warning", row -> Cell.of(row.warning()));
        }
        var cells = StoredRuns.view(runs, origins.size(), at -> {
            int run = origins.get(at).run();
            var row = rowsOfRuns.get(run).get(at - firstRows[run]);
            return columns.stream().map(column -> column.cell().apply(row)).toList();
        });
        var table = new OutputTable(columns.stream().map(Column::heading).toList(),
                columns.stream().map(Column::field).toList(),
                cells, results.columns().size(), results.semicolons(), origins, paths, List.of());
        return new OutputTable(table.headings(), table.fields(), table.rows(), table.inputColumns(), table.semicolons(),
                table.origins(), paths, WorkbookTabs.of(results, table, shown), results.sums().kept());
    }

    private static Stream<Row> rows(ItemResults results, int at) {
        var run = results.runs().get(at);
        var item = run.path("item").asText();
        var input = TypedCells.of(run.path("data").asText(), results.typedRows().getOrDefault(item, ""));
        var answer = new AnswerCells(results, at);
        var rows = answer.rows();
        boolean marked = rows.stream().anyMatch(row -> AnswerCells.hasMark(row.parts()));
        return rows.stream().map(row -> {
            var cells = new HashMap<List<String>, Cell>();
            row.parts().forEach(part -> cells.put(part.key().fields(), part.cell()));
            return new Row(run, input, cells, row.parts(),
                    answer.origin(row.pointer(), marked && !AnswerCells.hasMark(row.parts())));
        });
    }

    static Cell item(JsonNode run) {
        return Cell.of(run.path(run.has("data") ? "data" : "item").asText(""));
    }

    /** The columns are in the order of the answers. Those of an array's elements stay together, and plain results come last. */
    private static List<Key> answerKeys(ItemResults results, Survey survey) {
        var keys = new LinkedHashMap<>(survey.keys);
        SchemaColumns.ordered(results).forEach(column -> keys.putIfAbsent(column.key().fields(), column.key()));
        return keys.values()
                .stream()
                .collect(Collectors.groupingBy(key -> key.fields().stream().limit(1).toList(), LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(key -> key.fields().isEmpty()))
                .toList();
    }

    private static List<Column> itemColumns(Survey survey) {
        var columns = new ArrayList<Column>();
        if (survey.subtasks.size() > 1) {
            addColumn(columns, "subtask", row -> Cell.of(row.text("subtask")));
        }
        addColumn(columns, "item", row -> item(row.run()));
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
