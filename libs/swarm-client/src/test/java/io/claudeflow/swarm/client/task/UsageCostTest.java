package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.bus.Json;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageCostTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'cost': 0.00066123                                                        | 0.000661
            'cost': 1234.567, USD                                                     | $1234.57
            'cost': 0, USD                                                            | $0.00
            'cost': 0.3, TABLE, 'models': [{A, 'cost': 0.1, USD}, {B, 'cost': 0.2, TABLE}] | about $0.30 (a: $0.10, b: $0.20), estimated from the prices of 2026-08-21
            'cost': 2, 'costBasis': {'estimatedTokens': true}                         | about 2.00, estimated from the length of texts whose tokens were not reported
            'models': [{A}, {B, 'cost': 0.2, USD}]                                    | at least $0.20 (a: no price, b: $0.20)
            'models': [{A, 'cost': 90}, {B, 'cost': 0.2, USD}]                        | at least $0.20 (a: 90.00, b: $0.20)
            'models': [{A, 'cost': 0.42, USD}, {A}]                                   | at least $0.42
            'models': [{A}]                                                           | none
            """)
    void aCostSaysWhatIsKnownAboutIt(String fields, String expected) throws IOException {
        var json = fields.replace("USD", "'costBasis': {'currency': 'USD'}")
                .replace("TABLE", "'costBasis': {'currency': 'USD', 'pricesOf': '2026-08-21'}")
                .replace("{A", "{'model': 'a'")
                .replace("{B", "{'model': 'b'")
                .replace('\'', '"');
        assertEquals(expected, UsageCost.of(Json.MAPPER.readTree("{" + json + "}")).byModel().orElse("none"));
    }
}
