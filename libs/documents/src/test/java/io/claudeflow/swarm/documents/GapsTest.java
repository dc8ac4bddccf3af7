package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.bus.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"total": 5, "paid": false}                       | false
            {"total": null, "payer": "Ada"}                   | true
            {"lines": []}                                     | true
            {"lines": [{"a": 1, "b": null}, {"a": 2, "b": 3}]} | false
            {"records": [{"a": 1, "b": null}]}                | true
            """)
    void anIllustrationCastsDoubtOnlyOnAnAnswerWithAnEmptyValue(String json, boolean doubted) {
        var answer = Json.read(json, JsonNode.class);

        assertEquals(doubted, Gaps.castsDoubt(Gaps.inFiles("a.pdf", Gaps.possible("a picture is left out")), answer));
        assertTrue(Gaps.castsDoubt(Gaps.inFiles("a.pdf", Gaps.certain("a page is damaged")), answer));
        assertFalse(Gaps.castsDoubt("a logo is left out", answer));
    }
}
