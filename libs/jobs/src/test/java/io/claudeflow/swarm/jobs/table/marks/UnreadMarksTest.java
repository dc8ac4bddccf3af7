package io.claudeflow.swarm.jobs.table.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.results.RowsToCheck;
import io.claudeflow.swarm.kit.bus.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnreadMarksTest {
    @Test
    void aCutAnswerFailsAndAnUnreadPartIsToCheckWithoutALookup() {
        var runs = Stream
                .of("'a', 'result': 'x', 'resultKey': 'k', 'resultTruncated': true", "'b', 'result': 'y'",
                        "'c', 'result': 'z', 'warnings': ['to check: c.pdf is damaged']")
                .map(run -> Json.read(("{'phase': 'Completed', 'item': " + run + "}").replace('\'', '"'),
                        JsonNode.class))
                .toList();

        UnreadMarks.add(runs, false);

        assertEquals(List.of("Failed", "Completed", "Completed"),
                runs.stream().map(run -> run.path("phase").asText()).toList());
        assertEquals("1 of 3 rows is to check: c", RowsToCheck
                .summary(new ItemResults(runs, Map.of(), false, false).table(_ -> {}), "task", null)
                .getFirst());
    }
}
