package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.tables.book.EarlierAnswer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Marks an empty cell in a column that nearly all other rows have filled. The elements of a list are compared only with each other. */
public final class EmptyCellMarks {
    private static final String EMPTY = "it is empty, but nearly all other rows have a value; fill it in, or confirm the row";
    private static final int MIN_FILLED_ROWS = 5;
    /** The elements of a short list often differ, as a fee for shipping has no quantity. */
    private static final int MIN_FILLED_ELEMENTS = 10;
    /** At most one of this many other rows may be empty too. */
    private static final int EMPTY_ONE_OF = 10;

    private EmptyCellMarks() {}

    /** Knows in which rows each column is filled. */
    private static final class Columns {
        private final Map<String, BitSet> filled = new LinkedHashMap<>();
        /** The rows in which each column has a number other than zero. */
        private final Map<String, BitSet> amounts = new HashMap<>();
        /** How many earlier rows have each column. A workbook lacks a column that is new, or that a person has deleted. */
        private final Map<String, Integer> onlyEarlier = new HashMap<>();
        /** The columns of this run, which may have other fields than an earlier one. */
        private final Set<String> asked = new HashSet<>();
        private int rows;
        /** Counts the rows of this run and the earlier ones. */
        private int allRows;

        void add(TableRow row) {
            rows++;
            asked.addAll(row.cells().keySet());
            countFilled(row);
        }

        void addEarlier(TableRow row) {
            row.cells().keySet().forEach(column -> onlyEarlier.merge(column, 1, Integer::sum));
            countFilled(row);
        }

        private void countFilled(TableRow row) {
            row.cells().forEach((column, value) -> {
                if (!value.isContainerNode() && !TableRow.isEmpty(value)) {
                    filled.computeIfAbsent(column, _ -> new BitSet()).set(allRows);
                }
                if (isAmount(value)) {
                    amounts.computeIfAbsent(column, _ -> new BitSet()).set(allRows);
                }
            });
            allRows++;
        }

        private static boolean isAmount(JsonNode value) {
            return value.isNumber() && value.doubleValue() != 0;
        }

        /** Whether the row has an amount in a column that never has one beside this column's amounts, as a credit takes the place of a debit. */
        boolean hasAlternative(TableRow row, String column) {
            var own = amounts.get(column);
            return own != null && amounts.entrySet()
                    .stream()
                    .anyMatch(other -> isAmount(row.json().at(other.getKey())) && !other.getValue().intersects(own));
        }

        /** Returns the columns in which an empty cell is an exception. */
        List<String> usuallyFilled(int least) {
            return filled.entrySet().stream().filter(column -> asked.contains(column.getKey())).filter(column -> {
                int others = rows + onlyEarlier.getOrDefault(column.getKey(), 0) - 1;
                int count = column.getValue().cardinality();
                return count >= least && EMPTY_ONE_OF * (others - count) <= others;
            }).map(Map.Entry::getKey).toList();
        }
    }

    /**
     * Call it after the corrections are applied.
     *
     * @param schemas by their subtasks
     * @param earlier the answers that only the workbook has
     * @param sums a cell without which a sum adds up gets no mark
     */
    public static void add(List<JsonNode> runs, Map<String, JsonNode> schemas, List<EarlierAnswer> earlier,
            SumMarks sums) {
        var bySubtask = new HashMap<String, Columns>();
        for (var run : runs) {
            TableRow.ofRun(run, schemas)
                    .stream()
                    .filter(_ -> !run.has("duplicateOf"))
                    .forEach(row -> bySubtask.computeIfAbsent(run.path("subtask").asText(), _ -> new Columns())
                            .add(row));
        }
        var expected = new HashMap<String, List<String>>();
        bySubtask.forEach((subtask, columns) -> {
            earlier.forEach(old -> TableRow.ofAnswer(old.answer(), subtask, schemas).forEach(columns::addEarlier));
            expected.put(subtask, columns.usuallyFilled(MIN_FILLED_ROWS));
        });
        for (int at = 0; at < runs.size() && !expected.isEmpty(); at++) {
            var run = runs.get(at);
            var empty = new ArrayList<String>();
            var subtask = run.path("subtask").asText();
            var columns = bySubtask.getOrDefault(subtask, new Columns());
            TableRow.ofRun(run, schemas)
                    .forEach(row -> find(row, columns, expected.getOrDefault(subtask, List.of()), run, empty));
            empty.removeAll(empty.isEmpty() ? Set.of() : sums.rightlyEmpty().apply(run));
            if (!empty.isEmpty()) {
                RunMarks.change(run, sources -> empty.forEach(pointer -> RunMarks
                        .addDoubt(sources.withObjectProperty("values").withObjectProperty(pointer), EMPTY)));
                StoredRuns.changed(runs, at, run);
            }
        }
    }

    private static void find(TableRow row, Columns table, List<String> expected, JsonNode run, List<String> empty) {
        var cells = row.cells();
        for (var column : expected) {
            if (TableRow.isEmpty(row.json().at(column)) && !isSettled(row, column, run)
                    && !table.hasAlternative(row, column)) {
                empty.add(row.pointer() + column);
            }
        }
        cells.forEach((column, value) -> {
            var elements = new TableRow(row.pointer() + column, value).elements();
            var columns = new Columns();
            elements.forEach(columns::add);
            var filled = columns.usuallyFilled(MIN_FILLED_ELEMENTS);
            elements.forEach(element -> find(element, columns, filled, run, empty));
        });
    }

    /** Whether the cell has a mark or a confirmation already. A field that the answer omits is confirmed with the other values of its row. */
    private static boolean isSettled(TableRow row, String column, JsonNode run) {
        var values = run.at("/sources/values");
        for (var pointer = row.pointer() + column; !pointer.isEmpty(); pointer = pointer.substring(0,
                pointer.lastIndexOf('/'))) {
            if (values.has(pointer)) {
                return true;
            }
        }
        return row.json().at(column).isMissingNode() && row.hasConfirmation(run);
    }
}
