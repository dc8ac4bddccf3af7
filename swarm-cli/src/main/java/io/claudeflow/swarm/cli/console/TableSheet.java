package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.table.layout.CellInput;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.ValueSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One sheet of a table as the console shows it, and what a person's actions on it mean. It has no side effects.
 *
 * @param columns the positions of those that are not hidden. Its methods count only these
 */
record TableSheet(ItemResults results, String name, OutputTable table, List<Integer> columns) {
    /**
     * All values of an item's answer, which can be confirmed at once.
     *
     * @param digest changes with the answer
     */
    record WholeItem(String digest, boolean confirmed) {}

    /** An unknown name gives the first sheet. */
    static TableSheet of(ItemResults results, OutputTable whole, String name) {
        var tab = whole.sheets()
                .stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElse(whole.sheets().getFirst());
        var fields = tab.table().fields();
        // A workbook has the fields of objects after the errors. The page shows an item's warnings below its row.
        int error = fields.indexOf("error");
        return new TableSheet(results, tab.name(), tab.table(), IntStream.range(0, fields.size())
                .filter(at -> !tab.hidden().contains(fields.get(at)))
                .filter(at -> at < tab.table().inputColumns() || !fields.get(at).equals("warning")
                        || tab.table().paths().containsKey("warning"))
                .boxed()
                .sorted(Comparator.comparing(at -> at == error && at >= tab.table().inputColumns()))
                .toList());
    }

    List<String> headings() {
        return columns.stream().map(table.headings()::get).toList();
    }

    List<Cell> cells(int row) {
        return columns.stream().map(table.rows().get(row)::get).toList();
    }

    JsonNode run(int row) {
        return results.runs().get(table.origin(row).run());
    }

    boolean has(int row, int column) {
        return row >= 0 && row < table.rows().size() && column >= 0 && column < columns.size();
    }

    private Cell cell(int row, int column) {
        return table.rows().get(row).get(columns.get(column));
    }

    private String path(int column) {
        return table.paths().getOrDefault(table.fields().get(columns.get(column)), "");
    }

    /** The JSON pointer of a cell's value. Empty: the cell is no field of an answer, and cannot be corrected. */
    Optional<String> pointer(int row, int column) {
        return path(column).isEmpty() || table.origin(row).failed()
                ? Optional.empty()
                : table.origin(row).pointerOf(path(column));
    }

    private IntStream values(int row) {
        return IntStream.range(0, columns.size()).filter(column -> pointer(row, column).isPresent());
    }

    CellInput input(int row, int column) {
        return new CellInput(results, table.origin(row).run(), path(column), cell(row, column));
    }

    /** What a similar document suggests for a cell. */
    Optional<JsonNode> proposal(int row, int column) {
        var cell = cell(row, column);
        return cell.sources()
                .stream()
                .filter(source -> cell.type() != JsonCells.Type.NESTED && source.facts().hasNonNull("proposal"))
                .map(source -> source.facts().path("proposal"))
                .findFirst();
    }

    /** Changes with the values and proposals of a row, so that an action applies only to what the person has seen. */
    String digest(int row) {
        var origin = table.origin(row);
        return Sha256.hex(values(row)
                .mapToObj(column -> path(column) + "\0" + cell(row, column).text() + "\0"
                        + proposal(row, column).map(JsonNode::toString).orElse(""))
                .collect(Collectors.joining("\0", origin.item() + "\0" + origin.pointer() + "\0", "")));
    }

    /** Whether a person stands for all values of the row, and has not simply corrected each of them. */
    boolean isConfirmed(int row) {
        return !confirmedAsTheyWere(row).isEmpty() && values(row).mapToObj(column -> cell(row, column))
                .allMatch(cell -> cell.sources().isEmpty()
                        ? cell.text().matches("|\\[]|\\{}")
                        : cell.sources().stream().allMatch(ValueSource::confirmed));
    }

    private List<String> confirmedAsTheyWere(int row) {
        return values(row).boxed()
                .flatMap(column -> cell(row, column).sources().stream())
                .filter(source -> source.confirmed() && !source.facts().has("was"))
                .map(ValueSource::pointer)
                .toList();
    }

    /** A doubt about an item ends only when all its values are confirmed, which may be in thousands of rows. Empty: it has none, and is not confirmed. */
    Optional<WholeItem> wholeItem(int row) {
        var run = run(row);
        var answer = run.path("result").asText();
        var open = new ArrayList<String>();
        boolean hasConfirmed = !confirmedAsTheyWere(run).isEmpty();
        if (hasConfirmed) {
            Answers.leaves(Answers.read(answer), "", (pointer, value) -> {
                if (!value.isNull() && !isCovered(run.at("/sources/values"), pointer)) {
                    open.add(pointer);
                }
            });
        }
        boolean confirmed = hasConfirmed && open.isEmpty();
        return confirmed || !run.at("/sources/doubts").isEmpty()
                ? Optional.of(new WholeItem(Sha256.hex(table.origin(row).item() + "\0" + answer), confirmed))
                : Optional.empty();
    }

    private static boolean isCovered(JsonNode sources, String pointer) {
        return sources.path(pointer).path("confirmed").asBoolean()
                || !pointer.isEmpty() && isCovered(sources, pointer.substring(0, pointer.lastIndexOf('/')));
    }

    private static List<String> confirmedAsTheyWere(JsonNode run) {
        return run.at("/sources/values")
                .propertyStream()
                .filter(source -> source.getValue().path("confirmed").asBoolean() && !source.getValue().has("was"))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Throws Invalid.
     *
     * @param request has the {@code action}, the {@code row} with its {@code digest} or that of its whole item, and for a cell its {@code column} and the typed {@code value}
     */
    List<Edit> edits(JsonNode request) {
        int row = request.path("row").asInt(-1);
        int column = request.path("column").asInt(0);
        var action = request.path("action").asText();
        if (!has(row, column)
                || !(action.endsWith("Item") ? wholeItem(row).map(WholeItem::digest) : Optional.of(digest(row)))
                        .equals(Optional.of(request.path("digest").asText()))) {
            throw invalid("the row has changed since it was shown; look at it again");
        }
        int run = table.origin(row).run();
        return switch (action) {
            case "correct" -> {
                if (!request.path("value").isTextual()) {
                    throw invalid("value: has to be a text, which is empty if the item has no such value");
                }
                yield List.of(new Edit.Correct(run, requirePointer(row, column),
                        input(row, column).read(headings().get(column), request.path("value").asText())));
            }
            case "accept" -> List.of(new Edit.Correct(run, requirePointer(row, column),
                    proposal(row, column).orElseThrow(() -> invalid("this cell has no proposal; type its value"))));
            case "undo" -> List.of(Edit.undo(run, requirePointer(row, column)));
            case "confirm" -> values(row).mapToObj(at -> Edit.confirm(run, requirePointer(row, at))).toList();
            case "unconfirm" -> confirmedAsTheyWere(row).stream().map(pointer -> Edit.undo(run, pointer)).toList();
            case "confirmItem" -> List.of(Edit.confirm(run, ""));
            case "unconfirmItem" ->
                confirmedAsTheyWere(run(row)).stream().map(pointer -> Edit.undo(run, pointer)).toList();
            default -> throw invalid("action: '" + action
                    + "' has to be correct, accept, undo, confirm, unconfirm, confirmItem or unconfirmItem");
        };
    }

    private String requirePointer(int row, int column) {
        return pointer(row, column).orElseThrow(() -> invalid("only the fields of an answer can be corrected"));
    }

    private static SwarmException invalid(String problem) {
        return new SwarmException(ErrorCode.INVALID, problem);
    }
}
