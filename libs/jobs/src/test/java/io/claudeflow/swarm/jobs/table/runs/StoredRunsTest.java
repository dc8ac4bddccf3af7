package io.claudeflow.swarm.jobs.table.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.marks.DerivedMarks;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A table of several tasks, whose runs are in a file. */
class StoredRunsTest {
    private static ObjectNode run(String item, String answer) {
        return JsonNodeFactory.instance.objectNode()
                .put("subtask", "each")
                .put("item", item)
                .put("phase", "Completed")
                .put("result", answer.replace('\'', '"'));
    }

    private static ItemResults results(List<JsonNode> runs, String explode) {
        return new ItemResults(runs, Map.of(), false, true, Map.of(), Map.of(), new Explode(explode));
    }

    private static FileVersion entry(String text) {
        return FileVersion.of(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void itsSheetsAreThoseOfRunsInTheHeapInAnyOrderOfReading() {
        var runs = List.<JsonNode>of(run("ä", "{'sum': 1.10, 'lines': [{'n': 1}, {'n': 2}], 'tags': ['x']}"),
                run("b", "").put("phase", "Failed").put("message", "no answer"),
                run("c", "{'late': true, 'lines': [{'n': 3}, {'n': 4}, {'n': 5}], 'tags': ['y', 'z']}"));
        var stored = new StoredRuns();
        stored.addAll(runs);

        var expected = results(runs, "lines").table(_ -> {});
        var table = results(stored, "lines").table(_ -> {});

        assertEquals(6, table.rows().size());
        assertEquals(expected.rows().reversed(), List.copyOf(table.rows().reversed()));
        assertEquals(2, table.sheets().size());
        assertEquals(expected.sheets(), table.sheets());
    }

    @Test
    void aDerivedColumnLosesItsMarksInTheFileAndHasOneWarning() {
        var runs = new StoredRuns();
        for (int number = 0; number < 12; number++) {
            var run = run("item " + number, "{'name': 'n" + number + "', 'mood': 'happy'}");
            var values = run.putObject("sources").put("status", "toCheck").putObject("values");
            values.putObject("/name").put("found", true);
            values.putObject("/mood").put("found", false);
            runs.add(run);
        }
        var warnings = new ArrayList<String>();

        DerivedMarks.remove(runs, warnings::add);

        assertEquals(1, warnings.size());
        assertEquals(12, results(runs, "").table(warnings::add).count(OutputTable.Lookup.FOUND));
    }

    @Test
    void aDuplicateInAnotherTaskGetsItsPlaceByItsName() {
        var runs = new StoredRuns();
        runs.addAll(List.of(run("a", "1"), run("z", "1"), run("m", "2")));

        runs.sortByItem();

        assertEquals(List.of("a", "m", "z"), runs.stream().map(run -> run.path("item").asText()).toList());
    }

    @Test
    void theRowsOfALaterTaskGetTheirOwnTypedCells() throws IOException {
        var results = results(List.of(run("9999", "yes"), run("10000", "no")), "")
                .withData(Map.of(ItemSettings.COLUMNS, entry("{'net': 'net'}"), ItemSettings.TEXTS + "9999",
                        entry("{'net': '1'}"), ItemSettings.TEXTS + "10000", entry("{'net': '3'}"),
                        ItemSettings.TYPED_CELLS, entry("{'net': [1.25, '0']}\n{'net': [2.75, '0']}")));

        assertEquals(List.of("1.25", "2.75"),
                results.table(_ -> {}).rows().stream().map(List::getFirst).map(JsonCells.Cell::text).toList());
    }
}
