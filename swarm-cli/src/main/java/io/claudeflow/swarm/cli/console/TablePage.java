package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.OutputTable.Lookup;
import io.claudeflow.swarm.tables.table.ValueSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One page of a task's table, as the browser gets it.
 *
 * @param matching how many rows the filter leaves
 * @param total how many items there are, each of which has at least one row in the first sheet
 * @param sums the lines that say which sums were checked
 * @param sheet the name of the one that the rows are from
 * @param refusal why this person cannot correct the table; empty: they can
 * @param editor for the cell that is open; null: there is none, or it cannot be corrected
 */
record TablePage(List<String> headings, List<Row> rows, int page, int pageRows, int matching, int total, long completed,
        long failed, int totalRows, boolean hasSources, long toCheck, long notChecked, List<String> warnings,
        List<String> sums, String sheet, List<Sheet> sheets, String refusal, @Nullable Editor editor) {
    private static final int PAGE_ROWS = 50;
    private static final int MAX_CELL_CHARS = 300;
    private static final int MAX_CELL_SOURCES = 50;

    record Sheet(String name, long toCheck) {}

    /**
     * @param index its position in the whole sheet, from 0
     * @param run as the hive-mind lists it, without its sources
     * @param marks one for each cell
     * @param warnings those of the item, if this is its first row on the page
     * @param wholeItem null: this row has no button that confirms its whole item
     */
    record Row(int index, JsonNode run, List<String> cells, List<Marks> marks, String digest, boolean confirmed,
            List<String> warnings, TableSheet.@Nullable WholeItem wholeItem) {}

    /**
     * @param omitted how many further values of the cell were looked up
     * @param isField whether it is a field of an answer
     */
    record Marks(List<Source> sources, int omitted, boolean isField, boolean corrected, @Nullable String proposal) {}

    /** @param explained whether {@code place} says more than whether the value was found */
    record Source(String pointer, boolean found, boolean confirmed, boolean explained, String place, String before,
            String match, String after) {
        static Source of(ValueSource source) {
            return new Source(source.pointer(), source.found(), source.confirmed(),
                    source.confirmed() || source.facts().hasNonNull("doubt"), source.place(), source.text("before"),
                    source.text("match"), source.text("after"));
        }
    }

    /** @param text the whole text of the cell, of which a row may have only the beginning */
    record Editor(String cell, String text, String type, List<String> choices, String expected) {}

    static TablePage of(LoadedTables.Loaded loaded, Call call) {
        var runs = loaded.results().runs();
        var sheet = TableSheet.of(loaded.results(), loaded.table(), call.get("sheet"));
        var table = sheet.table();
        var matching = matching(sheet, call.get("show"), call.get("filter").toLowerCase(Locale.ROOT));
        int page = Math.min(call.get("page").matches("[0-9]{1,6}") ? Integer.parseInt(call.get("page")) : 0,
                Math.max(0, matching.size() - 1) / PAGE_ROWS);
        var sheets = loaded.table().sheets();
        boolean isSpread = sheets.size() > 1 || table.rows().size() > runs.size();
        var seen = new HashSet<Integer>();
        var shown = new ArrayList<Row>();
        for (int at : matching.subList(page * PAGE_ROWS, Math.min(matching.size(), (page + 1) * PAGE_ROWS))) {
            shown.add(row(sheet, at, seen.add(table.origin(at).run()), isSpread));
        }
        return new TablePage(sheet.headings(), shown, page, PAGE_ROWS, matching.size(), runs.size(),
                runs.stream().filter(run -> hasPhase(run, "Completed")).count(),
                runs.stream().filter(run -> hasPhase(run, "Failed")).count(), table.rows().size(),
                loaded.table().count(Lookup.NONE) < loaded.table().rows().size(), table.count(Lookup.TO_CHECK),
                table.count(Lookup.NOT_CHECKED), loaded.warnings(), loaded.results().sums().summary(), sheet.name(),
                sheets.stream().map(TablePage::summary).toList(), loaded.refusal(),
                loaded.refusal().isEmpty() ? editor(sheet, call.get("cell")) : null);
    }

    private static Sheet summary(OutputTable.Tab tab) {
        return new Sheet(tab.name(), tab.table().count(Lookup.TO_CHECK));
    }

    private static List<Integer> matching(TableSheet sheet, String show, String text) {
        return IntStream.range(0, sheet.table().rows().size()).filter(at -> switch (show) {
            case "failed" -> hasPhase(sheet.run(at), "Failed");
            case "warned" -> !sheet.run(at).path("warnings").isEmpty();
            case "check" -> sheet.table().origin(at).lookup() == Lookup.TO_CHECK;
            case "unchecked" -> sheet.table().origin(at).lookup() == Lookup.NOT_CHECKED;
            default -> true;
        })
                .filter(at -> text.isEmpty() || sheet.table()
                        .rows()
                        .get(at)
                        .stream()
                        .anyMatch(cell -> cell.text().toLowerCase(Locale.ROOT).contains(text)))
                .boxed()
                .toList();
    }

    private static Row row(TableSheet sheet, int index, boolean isFirst, boolean isSpread) {
        var brief = JsonNodeFactory.instance.objectNode();
        sheet.run(index).forEachEntry(brief::set);
        brief.remove(List.of("sources", "modelResult", "warnings"));
        var cells = sheet.cells(index);
        var marks = IntStream.range(0, cells.size()).mapToObj(column -> {
            var sources = cells.get(column).sources();
            var shown = sources.stream().limit(MAX_CELL_SOURCES).map(Source::of).toList();
            return new Marks(shown, sources.size() - shown.size(), sheet.pointer(index, column).isPresent(),
                    sources.stream().anyMatch(source -> source.facts().has("was")),
                    sheet.proposal(index, column).map(value -> shortened(value.asText())).orElse(null));
        }).toList();
        return new Row(index, brief, cells.stream().map(cell -> shortened(cell.text())).toList(), marks,
                sheet.digest(index), sheet.isConfirmed(index),
                isFirst ? sheet.run(index).path("warnings").valueStream().map(JsonNode::asText).toList() : List.of(),
                isFirst && isSpread ? sheet.wholeItem(index).orElse(null) : null);
    }

    /** @param cell its row and its column, with a dot between them */
    private static @Nullable Editor editor(TableSheet sheet, String cell) {
        if (!cell.matches("[0-9]{1,9}\\.[0-9]{1,9}")) {
            return null;
        }
        int row = Integer.parseInt(cell.substring(0, cell.indexOf('.')));
        int column = Integer.parseInt(cell.substring(cell.indexOf('.') + 1));
        if (!sheet.has(row, column) || sheet.pointer(row, column).isEmpty()) {
            return null;
        }
        var input = sheet.input(row, column);
        return new Editor(cell, sheet.cells(row).get(column).text(), input.type(), input.choices(), input.expected());
    }

    private static boolean hasPhase(JsonNode run, String phase) {
        return run.path("phase").asText().equals(phase);
    }

    private static String shortened(String text) {
        return text.length() <= MAX_CELL_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(MAX_CELL_CHARS, -1)) + "…";
    }
}
