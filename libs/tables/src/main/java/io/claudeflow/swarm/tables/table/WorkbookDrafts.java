package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.tables.book.Column;
import io.claudeflow.swarm.tables.book.Column.Role;
import io.claudeflow.swarm.tables.book.Draft;
import io.claudeflow.swarm.tables.book.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Describes the sheets of a table for its workbook: what each column is for, and what each row is about. Pure. */
public final class WorkbookDrafts {
    /** A column gets this before its name while another column has that name. */
    private static final String RENAMED = "^(result\\.)+";

    private WorkbookDrafts() {}

    /** Equal elements of one item, at one depth. */
    private record Equal(int run, String element) {}

    /** The last of them so far. */
    private record Seen(String pointer, int occurrence) {}

    public static List<Draft> of(OutputTable table) {
        return table.sheets().stream().map(tab -> {
            var own = tab.table();
            // The rows of a large table are computed for each pass.
            var nested = new boolean[own.fields().size()];
            for (var row : own.rows()) {
                for (int at = 0; at < nested.length; at++) {
                    nested[at] |= row.get(at).type() == JsonCells.Type.NESTED;
                }
            }
            var columns = IntStream.range(0, own.fields().size())
                    .mapToObj(at -> column(tab, at, table.inputColumns() > 0, nested[at]))
                    .toList();
            return new Draft(tab.name(), columns, lines(own), row -> WorkbookCells.of(own, row), true,
                    table.inputColumns() > 0);
        }).toList();
    }

    private static Column column(OutputTable.Tab tab, int at, boolean itemsAreRows, boolean nested) {
        var table = tab.table();
        var field = table.fields().get(at);
        return new Column(role(table, at, itemsAreRows), field, table.headings().get(at),
                table.paths().getOrDefault(field, ""), nested, tab.hidden().contains(field));
    }

    private static Role role(OutputTable table, int at, boolean itemsAreRows) {
        var field = table.fields().get(at);
        if (at < table.inputColumns()) {
            return Role.ITEM;
        } else if (table.paths().containsKey(field)) {
            return Role.ANSWER;
        }
        return switch (field.replaceFirst(RENAMED, "")) {
            case "item" -> itemsAreRows ? Role.ROW_NUMBER : Role.ITEM;
            case "subtask" -> Role.ITEM;
            case "phase" -> Role.PHASE;
            case "error" -> Role.ERROR;
            case "warning" -> Role.WARNING;
            default -> Role.POSITION;
        };
    }

    private static List<Draft.Line> lines(OutputTable table) {
        var seen = new HashMap<Equal, Seen>();
        // The lists around the rows, beginning with the outermost.
        var lists = table.paths()
                .values()
                .stream()
                .flatMap(path -> IntStream.range(0, path.length())
                        .filter(at -> (path + "/").startsWith("/*/", at))
                        .mapToObj(at -> path.substring(0, at + 2)))
                .distinct()
                .toList();
        return table.origins()
                .stream()
                .map(origin -> new Draft.Line(origin.run(), origin.item(),
                        new Subject(origin.content(), Subject.digests(origin.element()),
                                occurrences(origin, lists, seen)),
                        origin.failed()))
                .toList();
    }

    private static List<Integer> occurrences(OutputTable.Origin origin, List<String> lists, Map<Equal, Seen> seen) {
        var occurrences = new ArrayList<Integer>();
        for (var list : origin.element().isEmpty() ? List.<String>of() : lists) {
            origin.pointerOf(list)
                    .ifPresent(
                            pointer -> occurrences
                                    .add(seen
                                            .merge(new Equal(origin.run(), origin.elementOf(list)),
                                                    new Seen(pointer, 0),
                                                    (last, _) -> last.pointer().equals(pointer)
                                                            ? last
                                                            : new Seen(pointer, last.occurrence() + 1))
                                            .occurrence()));
        }
        return List.copyOf(occurrences);
    }
}
