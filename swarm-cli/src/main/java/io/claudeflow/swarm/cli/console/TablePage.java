package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.jobs.table.layout.ReviewMark;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.OutputTable.Lookup;
import java.util.ArrayList;
import java.util.HashMap;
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
 * @param marks how many values and whole items are to check, in all sheets
 */
record TablePage(List<String> headings, List<Row> rows, int page, int pageRows, int matching, int total, long completed,
        long failed, int totalRows, boolean hasSources, long toCheck, long notChecked, List<String> warnings,
        List<String> sums, String sheet, List<Sheet> sheets, String refusal, int marks) {
    private static final int PAGE_ROWS = 50;
    private static final int MAX_CELL_CHARS = 300;
    private static final int MAX_CELL_SOURCES = 50;

    record Sheet(String name, long toCheck) {}

    /**
     * @param position that of its item among the runs, from 0
     * @param run as the hive-mind lists it, without its sources
     * @param marks one for each cell
     * @param warnings those of the item, if this is its first row on the page
     * @param digest that of the item's answer
     * @param wholeItemConfirmed null: this row has no button that confirms its whole item
     */
    record Row(int position, JsonNode run, List<String> cells, List<Marks> marks, String digest, boolean confirmed,
            List<String> warnings, @Nullable Boolean wholeItemConfirmed) {}

    /**
     * @param omitted how many further values of the cell were looked up
     * @param value null: the cell is no field of an answer
     */
    record Marks(List<ItemAnswer.Source> sources, int omitted, boolean corrected, ItemAnswer.@Nullable Value value) {}

    static TablePage of(LoadedTables.Loaded loaded, Call call) {
        var runs = loaded.results().runs();
        var sheet = TableSheet.of(loaded.results(), loaded.table(), call.get("sheet"));
        var table = sheet.table();
        var matching = matching(sheet, call.get("show"), call.get("filter").toLowerCase(Locale.ROOT));
        int page = Math.min(call.get("page").matches("[0-9]{1,6}") ? Integer.parseInt(call.get("page")) : 0,
                Math.max(0, matching.size() - 1) / PAGE_ROWS);
        var sheets = loaded.table().sheets();
        boolean isSpread = sheets.size() > 1 || table.rows().size() > runs.size();
        var answers = new HashMap<Integer, ItemAnswer>();
        var shown = new ArrayList<Row>();
        for (int at : matching.subList(page * PAGE_ROWS, Math.min(matching.size(), (page + 1) * PAGE_ROWS))) {
            int run = table.origin(at).run();
            boolean isFirst = !answers.containsKey(run);
            shown.add(row(sheet, at, answers.computeIfAbsent(run, _ -> ItemAnswer.of(loaded.results(), run)), isFirst,
                    isSpread));
        }
        return new TablePage(sheet.headings(), shown, page, PAGE_ROWS, matching.size(), runs.size(),
                runs.stream().filter(run -> hasPhase(run, "Completed")).count(),
                runs.stream().filter(run -> hasPhase(run, "Failed")).count(), table.rows().size(),
                loaded.table().count(Lookup.NONE) < loaded.table().rows().size(), table.count(Lookup.TO_CHECK),
                table.count(Lookup.NOT_CHECKED), loaded.warnings(), loaded.results().sums().summary(), sheet.name(),
                sheets.stream().map(TablePage::summary).toList(), loaded.refusal(),
                ReviewMark.all(loaded.results(), loaded.table()).size());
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

    private static Row row(TableSheet sheet, int index, ItemAnswer answer, boolean isFirst, boolean isSpread) {
        var brief = JsonNodeFactory.instance.objectNode();
        answer.run().forEachEntry(brief::set);
        brief.remove(List.of("sources", "modelResult", "warnings"));
        var cells = sheet.cells(index);
        var marks = IntStream.range(0, cells.size()).mapToObj(column -> {
            var sources = cells.get(column).sources();
            var shown = sources.stream().limit(MAX_CELL_SOURCES).map(ItemAnswer.Source::of).toList();
            return new Marks(shown, sources.size() - shown.size(),
                    sources.stream().anyMatch(source -> source.facts().has("was")),
                    sheet.pointer(index, column).map(answer::value).orElse(null));
        }).toList();
        return new Row(sheet.table().origin(index).run(), brief,
                cells.stream().map(cell -> shortened(cell.text())).toList(), marks,
                answer.digest(), sheet.isConfirmed(index),
                isFirst ? answer.run().path("warnings").valueStream().map(JsonNode::asText).toList() : List.of(),
                isFirst && isSpread ? answer.isWholeItemConfirmed().orElse(null) : null);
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
