package io.claudeflow.swarm.jobs.table.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BareNumberMarksTest {
    @Test
    void aHouseNumberIsNoTotal() {
        assertEquals(
                "to check: total: the other rows have cents here, but this number stands only in \"No. 5 Mill Lane\"",
                lastOf("13.40", run("No. ", "5", " Mill Lane")).at("/warnings/0").asText());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            13.40 | 'Total $'   | 5   | ''
            13.40 | 'Total RM ' | 5   | ''
            13.40 | 'Total '    | 5   | ' EUR'
            13.40 | 'Total '    | 5   | ',-'
            13.40 | 'Total '    | 500 | ''
            13.40 | 'Tax '      | 0   | ''
            12    | 'Guests '   | 5   | ''
            """)
    void anAmountWithoutCentsAndACountStayWithoutAMark(String others, String before, String match, String after) {
        assertEquals("found", lastOf(others, run(before, match, after)).at("/sources/status").asText());
    }

    private static JsonNode lastOf(String others, JsonNode last) {
        var runs = new ArrayList<JsonNode>();
        for (int row = 0; row < 4; row++) {
            runs.add(run("", others, ""));
        }
        runs.add(last);
        BareNumberMarks.add(runs);
        return runs.getLast();
    }

    private static JsonNode run(String before, String match, String after) {
        var run = JsonNodeFactory.instance.objectNode();
        run.putObject("sources")
                .put("status", "found")
                .putObject("values")
                .putObject("/total")
                .put("found", true)
                .put("before", before)
                .put("match", match)
                .put("after", after);
        return run;
    }
}
