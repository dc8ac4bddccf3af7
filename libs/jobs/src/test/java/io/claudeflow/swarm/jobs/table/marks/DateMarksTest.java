package io.claudeflow.swarm.jobs.table.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.documents.source.DateOrder;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DateMarksTest {
    private static final String OPEN = "to check: due: " + DateOrder.OPEN;

    private static JsonNode run(String written, String answered, boolean open) {
        var run = JsonNodeFactory.instance.objectNode().put("result", "{\"due\": \"" + answered + "\"}");
        RunMarks.change(run,
                sources -> sources.withObjectProperty("values")
                        .putObject("/due")
                        .put("match", written)
                        .put("found", !open)
                        .put("doubt", open ? DateOrder.OPEN : null));
        return run;
    }

    private static List<String> warningsOfJuneAndOctober(JsonNode... others) {
        var runs = new StoredRuns();
        runs.addAll(List.of(run("06/10/2026", "2026-06-10", true), run("06/10/2026", "2026-10-06", true)));
        runs.addAll(List.of(others));
        DateMarks.settle(runs);
        return runs.stream().limit(2).map(run -> run.at("/warnings/0").asText()).toList();
    }

    @Test
    void anotherRowSettlesTheOrder() {
        assertEquals(List.of("to check: due: the other dates of the table have the day first", ""),
                warningsOfJuneAndOctober(run("25/10/2026", "2026-10-25", false)));
    }

    @Test
    void theOrderOfTheDocumentsCountryCountsUnlessTheTableClearlyHasTheOther() {
        var dayFirst = run("25/10/2026", "2026-10-25", false);
        var monthFirst = run("10/25/2026", "2026-10-25", false);

        assertEquals("", warningOfUsualDate());
        assertEquals("", warningOfUsualDate(dayFirst, monthFirst));
        assertEquals("to check: due: the other dates of the table have the month first",
                warningOfUsualDate(monthFirst));
    }

    @Test
    void onlyManyDatesConfirmAnOrderThatTheDocumentsCountryContradicts() {
        assertEquals("to check: due: " + DateOrder.UNUSUAL, warningOfUnusualDate(20));
        assertEquals("", warningOfUnusualDate(21));
    }

    private static String warningOfUnusualDate(int agreeing) {
        return warningOfDate(DateOrder.UNUSUAL,
                IntStream.range(0, agreeing)
                        .mapToObj(_ -> run("25/10/2026", "2026-10-25", false))
                        .toArray(JsonNode[]::new));
    }

    private static String warningOfUsualDate(JsonNode... others) {
        return warningOfDate(DateOrder.USUAL, others);
    }

    private static String warningOfDate(String doubt, JsonNode... others) {
        var doubted = run("06/10/2026", "2026-10-06", true);
        RunMarks.change(doubted, sources -> sources.withObject("/values/~1due").put("doubt", doubt));
        var runs = new StoredRuns();
        runs.add(doubted);
        runs.addAll(List.of(others));
        DateMarks.settle(runs);
        return runs.getFirst().at("/warnings/0").asText();
    }

    @Test
    void oneForeignDateAmongManyDoesNotUnsettleTheOrder() {
        assertEquals(List.of(OPEN, OPEN), warningsWithOneForeignDate(20));
        assertEquals(List.of("to check: due: the other dates of the table have the day first", ""),
                warningsWithOneForeignDate(21));
    }

    private static List<String> warningsWithOneForeignDate(int others) {
        return warningsOfJuneAndOctober(IntStream.rangeClosed(0, others)
                .mapToObj(row -> run(row == 0 ? "10/25/2026" : "25/10/2026", "2026-10-25", false))
                .toArray(JsonNode[]::new));
    }

    @Test
    void rowsThatShowNoOrderOrBothSettleNothing() {
        assertEquals(List.of(OPEN, OPEN), warningsOfJuneAndOctober(run("25.10.2026", "2026-10-25", false),
                run("05/05/2026", "2026-05-05", false), run("5 May 2026", "2026-05-05", false)));
        assertEquals(List.of(OPEN, OPEN), warningsOfJuneAndOctober(run("25/10/2026", "2026-10-25", false),
                run("10/25/2026", "2026-10-25", false)));
    }
}
