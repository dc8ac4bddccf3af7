package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.tables.table.EarlierWorkbook;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Marks a row that is probably the same document as an earlier row, such as the photo of an invoice. The two share an amount, a date or a number that
 * is otherwise unique in its column, and {@linkplain RowValues#resembles nearly all other values}. The time is nearly linear in the number of rows.
 */
public final class SimilarRowMarks {
    static final String SIMILAR = "it is probably the same document as ";
    /** A document may be there as a PDF, as a photo and in a mail. A value that more rows have is not unique. */
    private static final int MAX_COPIES = 3;

    private final List<Row> rows = new ArrayList<>();
    /** The indexes of the rows that have a value, up to one more than {@link #MAX_COPIES}. */
    private final Map<Cell, List<Integer>> holders = new HashMap<>();

    /**
     * @param run the index among the runs; -1: only the workbook has the row
     * @param record counted from 1; 0: the file is not split
     */
    private record Row(int run, String subtask, String item, String content, int record, RowValues values) {
        String name() {
            return (record == 0 ? "" : "record " + record + " of ") + item + (run < 0 ? " of an earlier run" : "");
        }
    }

    private record Cell(String subtask, String column, RowValues.Value value) {}

    private SimilarRowMarks() {}

    /**
     * Call it after the corrections are applied. A confirmation in the later row clears the mark.
     *
     * @param schemas by their subtasks
     * @param earlier the workbook that gets the table. Its items keep their order, and come before the new ones
     * @param corrections returns the corrections of a content
     */
    public static void add(List<JsonNode> runs, Map<String, JsonNode> schemas, EarlierWorkbook earlier,
            Function<String, List<Correction>> corrections) {
        var own = new ArrayList<Row>();
        var contents = new HashSet<List<String>>();
        for (int at = 0; at < runs.size(); at++) {
            var run = runs.get(at);
            var subtask = run.path("subtask").asText();
            // The rows of an input table are no documents, and a file with the same bytes has its mark already.
            if (!run.has("data") && !run.has("duplicateOf")
                    && (RunContents.of(run).isEmpty() || contents.add(List.of(subtask, RunContents.of(run))))) {
                own.addAll(rows(at, subtask, run.path("item").asText(), RunContents.of(run),
                        TableRow.ofRun(run, schemas)));
            }
        }
        var all = new ArrayList<Row>();
        own.stream()
                .map(Row::subtask)
                .distinct()
                .forEach(subtask -> earlier.answers()
                        .forEach(old -> all
                                .addAll(rows(-1, subtask, old.item(), old.content(),
                                        TableRow.ofAnswer(old.answer(), subtask, schemas)))));
        all.addAll(own);
        var places = new HashMap<String, Integer>();
        earlier.contents().forEach(content -> places.put(content, places.size()));
        all.sort(Comparator.comparingInt(row -> places.getOrDefault(row.content(), places.size())));
        var search = new SimilarRowMarks();
        all.forEach(search::index);
        for (int at = 0; at < all.size(); at++) {
            var row = all.get(at);
            if (row.run() >= 0) {
                search.original(at).ifPresent(first -> mark(runs, row, SIMILAR + first.name(), schemas, corrections));
            }
        }
    }

    private static List<Row> rows(int run, String subtask, String item, String content, List<TableRow> parts) {
        return IntStream.range(0, parts.size())
                .mapToObj(at -> new Row(run, subtask, item, content, parts.get(at).pointer().isEmpty() ? 0 : at + 1,
                        RowValues.of(parts.get(at))))
                .toList();
    }

    private void index(Row row) {
        row.values().columns().forEach((column, value) -> {
            if (value.kind() != RowValues.Kind.COMMON) {
                var same = holders.computeIfAbsent(new Cell(row.subtask(), column, value), _ -> new ArrayList<>(1));
                if (same.size() <= MAX_COPIES) {
                    same.add(rows.size());
                }
            }
        });
        rows.add(row);
    }

    /** Returns the rows that share a row's value of a column. Empty: the value is not unique. */
    private List<Integer> sharing(Row row, String column) {
        var value = row.values().columns().get(column);
        var same = value == null ? null : holders.get(new Cell(row.subtask(), column, value));
        return same == null || same.size() > MAX_COPIES ? List.of() : same;
    }

    private Optional<Row> original(int index) {
        var row = rows.get(index);
        return row.values()
                .columns()
                .keySet()
                .stream()
                .flatMap(column -> sharing(row, column).stream())
                .filter(other -> other < index)
                .distinct()
                .sorted(Comparator.naturalOrder())
                .map(rows::get)
                .filter(other -> row.values().resembles(other.values(), column -> !sharing(row, column).isEmpty()))
                .findFirst();
    }

    /** The mark of a record goes to its first value, because the other records of its file are not in doubt. */
    private static void mark(List<JsonNode> runs, Row row, String doubt, Map<String, JsonNode> schemas,
            Function<String, List<Correction>> corrections) {
        var run = runs.get(row.run());
        if (row.record() > 0) {
            var record = TableRow.ofRun(run, schemas).get(row.record() - 1);
            if (!record.hasConfirmation(run)) {
                var first = record.pointer() + record.cells().keySet().iterator().next();
                RunMarks.change(run, sources -> RunMarks
                        .addDoubt(sources.withObjectProperty("values").withObjectProperty(first), doubt));
            }
        } else if (corrections.apply(RunContents.of(run)).stream().noneMatch(Correction::confirmed)) {
            RunMarks.change(run, sources -> sources.withArrayProperty("doubts").add(doubt));
        }
        StoredRuns.changed(runs, row.run(), run);
    }
}
