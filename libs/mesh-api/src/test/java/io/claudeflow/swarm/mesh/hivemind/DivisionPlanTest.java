package io.claudeflow.swarm.mesh.hivemind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.agent.Findings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DivisionPlanTest {
    private static final Findings FINDINGS = new Findings(8, 9,
            Stream.of("a/x.py", "a/y.py", "ab/z*", "c.py").map(pattern -> new Findings.Group(pattern, 2)).toList(), "");

    private static DivisionPlan of(String first, String second) {
        return DivisionPlan.of("""
                {"parts": [{"files": [%s], "instruction": "Call it Row."}, {"files": [%s], "instruction": ""}]}"""
                .formatted(first, second)
                .replace('\'', '"'), FINDINGS, 8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'a/x.py', 'a/y.py'         | 'ab/z*', 'c.py'   | [[a/x.py, a/y.py], [ab/z*, c.py]]
            'a'                        | 'ab/*', './c.py'  | [[a/x.py, a/y.py], [ab/z*, c.py]]
            'a/**', 'c.py', 'other.py' | 'a/y.py'          | [[a/x.py, c.py], [a/y.py, ab/z*]]
            'a/y.py', null             | 'a/y.py', 'c.py'  | [[a/x.py, a/y.py, ab/z*], [c.py]]
            """)
    void everyFileIsInExactlyOnePart(String first, String second, String expected) {
        assertEquals(expected, of(first, second).parts().stream().map(DivisionPlan.Part::files).toList().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "one part", "[]", "{\"parts\": null}", "{\"parts\": [null, {}]}",
        "{\"parts\": [{\"files\": [\"*\"]}, {\"files\": [\"unknown.py\"]}]}", "{\"parts\": [{\"files\": 3}]}"})
    void anAnswerThatDoesNotFitDividesNothing(String answer) {
        assertEquals("", DivisionPlan.of(answer, FINDINGS, 8).stored());
    }

    @Test
    void theStoredFormStaysReadable() throws IOException {
        try (var golden = Objects.requireNonNull(getClass().getResourceAsStream("/golden/division-plan-1.json"))) {
            var stored = new String(golden.readAllBytes(), StandardCharsets.UTF_8).strip();
            var plan = of("'a/*'", "'ab/*', 'c.py'");

            assertEquals(List.of(plan, stored), List.of(DivisionPlan.parse(stored), plan.stored()));
        }
    }
}
