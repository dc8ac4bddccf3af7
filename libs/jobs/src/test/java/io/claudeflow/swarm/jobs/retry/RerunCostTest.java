package io.claudeflow.swarm.jobs.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.bus.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RerunCostTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            TABLE, 'attempts': 600, 'usage': {'calls': 1200, 'cost': 3, USD}                                 | true  | about $3.00
            TABLE, 'attempts': 600, 'reuse': {'reused': 590}, 'usage': {'calls': 20, 'cost': 0.1, USD}       | true  | about $6.00
            TABLE, 'attempts': 500, 'usage': {'calls': 320, 'models': [{'calls': 300, 'cost': 0.42, USD}, {'calls': 20}]} | true | about $0.84
            TABLE, 'attempts': 600, 'usage': {'calls': 600, 'inputTokens': 60000, 'outputTokens': 6000}      | true  | about 66,000 tokens
            TABLE, 'attempts': 600, 'reuse': {'reused': 600}                                                 | true  | an unknown amount, because this task has made no call to estimate it from
            TABLE, 'attempts': 600                                                                           | false | nothing
            'rerun': 1, 'attempts': 2, 'usage': {'calls': 14, 'cost': 0.5, USD}                              | true  | about $0.25
            """)
    void theCostOfAllStepsFollowsFromTheCallsSoFar(String fields, boolean hasPrompt, String expected)
            throws IOException {
        var json = fields.replace("USD", "'costBasis': {'currency': 'USD'}")
                .replace("TABLE", "'subtasks': [{'name': 'each', 'done': '313/600'}]")
                .replace('\'', '"');
        assertEquals(expected,
                new RerunCost(List.of(Json.MAPPER.readTree("{" + json + "}")), hasPrompt).ofAll().orElse("nothing"));
    }
}
