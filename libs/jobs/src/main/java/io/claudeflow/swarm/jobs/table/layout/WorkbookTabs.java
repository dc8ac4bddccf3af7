package io.claudeflow.swarm.jobs.table.layout;

import io.claudeflow.swarm.jobs.table.answers.AnswerPart;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart.Key;
import io.claudeflow.swarm.jobs.table.answers.AnswerShape;
import io.claudeflow.swarm.jobs.table.answers.AnswerShape.Placed;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.OutputTable.Origin;
import io.claudeflow.swarm.tables.table.OutputTable.Tab;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Spreads nested answers over a workbook: the fields of objects become further columns of the table, and each list that is not exploded gets a sheet. */
final class WorkbookTabs {
    private final ItemResults results;
    private final OutputTable table;
    /** The column of the table that shows the values at a path, by the fields of that path. */
    private final Map<List<String>, String> shown;
    private final Map<List<String>, AnswerShape> shapes = new LinkedHashMap<>();
    private final Map<AnswerShape, List<Row>> rowsOfLists = new LinkedHashMap<>();
    private final List<Row> firstRows = new ArrayList<>();

    private record Row(Origin origin, List<Cell> leading, Map<AnswerShape, Cell> cells) {}

    /** @param path null if the column's cells are no values of the answers */
    private record Column(String name, @Nullable String path, Function<Row, Cell> cell) {}

    /** @param step which step of a JSON pointer is the index */
    private record Position(String heading, int step) {}

    private WorkbookTabs(ItemResults results, OutputTable table, Map<List<String>, String> shown) {
        this.results = results;
        this.table = table;
        this.shown = shown;
    }

    /** The sheets are built when they are first used, because the other formats do not need them. */
    static List<Tab> of(ItemResults results, OutputTable table, Map<List<String>, String> shown) {
        return new AbstractList<>() {
            private @Nullable List<Tab> built;

            private synchronized List<Tab> built() {
                if (built == null) {
                    built = new WorkbookTabs(results, table, shown).build();
                }
                return built;
            }

            @Override
            public Tab get(int index) {
                return built().get(index);
            }

            @Override
            public int size() {
                return built().size();
            }
        };
    }

    private List<Tab> build() {
        var runs = results.runs();
        var answers = StoredRuns.view(runs, runs.size(), at -> new AnswerCells(results, at));
        var rows = StoredRuns.view(runs, runs.size(), at -> answers.get(at).rows());
        findShapes(rows);
        if (shapes.isEmpty()) {
            return List.of();
        }
        shapes.values().stream().flatMap(AnswerShape::lists).forEach(list -> rowsOfLists.put(list, new ArrayList<>()));
        for (int at = 0; at < answers.size(); at++) {
            addRows(answers.get(at), rows.get(at));
        }
        var tabs = new ArrayList<>(List.of(firstTab()));
        var lists = rowsOfLists.keySet().stream().map(AnswerShape::key).toList();
        rowsOfLists.forEach((list, elements) -> tabs
                .add(new Tab(SheetNames.of(list.key(), lists), listTable(list, elements), Set.of())));
        return List.copyOf(tabs);
    }

    /** Finds the shapes for which a workbook shows more than the plain table does. */
    private void findShapes(List<List<AnswerCells.Row>> rows) {
        for (var ofItem : rows) {
            var seen = new HashSet<String>();
            ofItem.stream()
                    .flatMap(row -> row.parts().stream())
                    .filter(part -> seen.add(part.pointer()))
                    .forEach(part -> shape(part.key()).add(part));
        }
        var room = new AnswerShape.Room();
        SchemaColumns.all(results).forEach(column -> shape(column.key()).describe(column.schema(), List.of(), room));
        shapes.values().forEach(shape -> shape.fit(room));
        shapes.values().removeIf(shape -> shape.lists().findAny().isEmpty() && shape.columns().allMatch(this::isShown));
    }

    private AnswerShape shape(Key key) {
        return shapes.computeIfAbsent(key.fields(), _ -> new AnswerShape(key));
    }

    private boolean isShown(AnswerShape shape) {
        return shown.containsKey(shape.key().fields());
    }

    private void addRows(AnswerCells answer, List<AnswerCells.Row> rows) {
        // The rows of an item repeat the same part, but the lists of that part get their rows only once.
        var cellsOfParts = new IdentityHashMap<AnswerPart, Map<AnswerShape, Cell>>();
        for (var row : rows) {
            var cells = new HashMap<AnswerShape, Cell>();
            for (var part : row.parts()) {
                var shape = shapes.get(part.key().fields());
                if (shape != null) {
                    cells.putAll(cellsOfParts.computeIfAbsent(part, _ -> spread(answer, new Placed(shape, part))));
                }
            }
            firstRows.add(new Row(table.origin(firstRows.size()), table.rows().get(firstRows.size()), cells));
        }
    }

    /** Returns the cells of a value's own row, and adds the rows of its lists. */
    private Map<AnswerShape, Cell> spread(AnswerCells answer, Placed placed) {
        var cells = new HashMap<AnswerShape, Cell>();
        placed.shape()
                .spread(placed.part(), value -> cells.put(value.shape(), answer.marked(value.part()).cell()),
                        element -> {
                            var own = spread(answer, element);
                            var origin = answer.originInList(element.part().pointer(),
                                    own.values().stream().noneMatch(Cell::isToCheck));
                            Objects.requireNonNull(rowsOfLists.get(element.shape()))
                                    .add(new Row(origin, List.of(), own));
                        });
        return cells;
    }

    private Tab firstTab() {
        var columns = new ArrayList<Column>();
        var hidden = new HashSet<String>();
        var positions = new LinkedHashSet<Position>();
        for (var shape : shapes.values()) {
            shape.columns().filter(one -> !isShown(one)).forEach(one -> columns.add(column(one, one.key().name())));
            if (isShown(shape) && shape.columns().noneMatch(this::isShown)) {
                hidden.add(shown.get(shape.key().fields()));
            }
            if (shape.lists().findAny().isPresent()) {
                positions.addAll(positions(shape.key()));
            }
        }
        // These columns let a formula find the rows of the other sheets that belong to a row.
        if (!rowsOfLists.isEmpty() && !results.columns().isEmpty()) {
            columns.add(new Column("item", null, this::item));
        }
        positions.stream()
                .filter(position -> !position.heading().equals(ResultTable.RECORD_COLUMN))
                .forEach(position -> columns.add(column(position)));
        return new Tab(OutputTable.FIRST_TAB, extended(table, columns, firstRows), hidden);
    }

    private OutputTable listTable(AnswerShape list, List<Row> rows) {
        var columns = new ArrayList<>(List.of(new Column("item", null, this::item)));
        if (results.runs().stream().map(run -> run.path("subtask")).distinct().count() > 1) {
            columns.add(new Column("subtask", null,
                    row -> Cell.of(results.runs().get(row.origin().run()).path("subtask").asText())));
        }
        positions(list.key()).forEach(position -> columns.add(column(position)));
        int depth = list.key().fields().size();
        list.columns().forEach(shape -> {
            var fields = shape.key().fields();
            var own = fields.subList(Math.max(0, Math.min(depth, fields.size() - 1)), fields.size());
            columns.add(column(shape, own.isEmpty() ? "result" : String.join(".", own)));
        });
        return extended(new OutputTable(List.of(), List.of(), List.of(), 0, table.semicolons(), List.of()), columns,
                rows);
    }

    private Cell item(Row row) {
        return results.columns().isEmpty()
                ? ResultTable.item(results.runs().get(row.origin().run()))
                : Cell.of(row.origin().item());
    }

    private static Column column(AnswerShape shape, String name) {
        return new Column(name, shape.key().path(), row -> row.cells().getOrDefault(shape, Cell.EMPTY));
    }

    private static Column column(Position position) {
        return new Column(position.heading(), null, row -> position(row.origin(), position.step()));
    }

    /** Returns the position of a row's element, or of an element that contains it, counted from 1. */
    static Cell position(Origin origin, int step) {
        var steps = origin.pointer().split("/", -1);
        return step < steps.length && steps[step].matches("[0-9]{1,9}")
                ? new Cell(String.valueOf(Integer.parseInt(steps[step]) + 1), JsonCells.Type.NUMBER)
                : Cell.EMPTY;
    }

    /** Returns a column of positions for each list on the path. */
    private static List<Position> positions(Key key) {
        var steps = List.of(key.path().split("/", -1));
        boolean inRecord = steps.stream().skip(1).filter(step -> !step.equals("*")).count() > key.fields().size();
        var positions = new ArrayList<Position>();
        for (int at = 1; at < steps.size(); at++) {
            if (steps.get(at).equals("*")) {
                int named = Math.max(0, at - 1 - positions.size() - (inRecord ? 1 : 0));
                positions.add(new Position(named > 0
                        ? String.join(".", key.fields().subList(0, named)) + " #"
                        : inRecord ? ResultTable.RECORD_COLUMN : "result #", at));
            }
        }
        return positions;
    }

    private static OutputTable extended(OutputTable base, List<Column> columns, List<Row> rows) {
        var headings = new ArrayList<>(base.headings());
        var fields = new ArrayList<>(base.fields());
        var paths = new LinkedHashMap<>(base.paths());
        var taken = new HashSet<>(headings);
        taken.addAll(fields);
        for (var column : columns) {
            var name = column.name().isEmpty() ? "result" : column.name();
            // The name "warning" is kept free, because the first sheet may get its column for warnings in a later update.
            while (!taken.add(name) || name.equals("warning") && !base.fields().isEmpty()) {
                name = "result." + name;
            }
            headings.add(name);
            fields.add(name);
            if (column.path() != null) {
                paths.put(name, column.path());
            }
        }
        var cells = rows.stream().<List<Cell>>map(row -> {
            var all = new ArrayList<>(row.leading());
            columns.forEach(column -> all.add(column.cell().apply(row)));
            return all;
        }).toList();
        return new OutputTable(headings, fields, cells, base.inputColumns(), base.semicolons(),
                rows.stream().map(Row::origin).toList(), paths, List.of());
    }
}
