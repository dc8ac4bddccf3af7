package io.claudeflow.swarm.workspace.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FindingCountsTest {
    private static final List<String> INPUTS = List.of("app/[id]/my page.tsx", "build", "index.js", "pkg/cart_test.go",
            "src/a.py", "src/error.py", "tests/test_a.py", "web/src/main.ts");

    private static FindingCounts of(String output) {
        return new FindingCounts(output, INPUTS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            src/a.py:3: error: Missing return statement          | src/a.py
            ./src/a.py:3:1: F401 unused                          | src/a.py
              --> src/a.py:3:1                                   | src/a.py
              File "/srv/project/src/a.py", line 3, in total     | src/a.py
            [ERROR] ./src/a.py:[3,1] cannot find symbol          | src/a.py
            Would reformat: src/a.py                             | src/a.py
            src/a.py                                             | src/a.py
            src/main.ts(3,1): error TS2322: Type is wrong        | web/src/main.ts
                cart_test.go:12: got 1, want 2                   | pkg/cart_test.go
            FAILED tests/test_a.py::test_total[a b] - KeyError   | tests/test_a.py
            app/[id]/my page.tsx:1:1: unused                     | app/[id]/my page.tsx
                at total (./index.js:3:9)                        | index.js
            """)
    void aLineWithAPositionOrAFailureIsAFinding(String line, String file) {
        assertEquals(Map.of(file, 1), of(line).byFile());
    }

    @ParameterizedTest
    @ValueSource(strings = {"tests/test_a.py ..F..    [ 50%]",
        "tests/test_a.py::test_total[an error here] PASSED [ 1%]",
        "PASS index.js", " ✓ index.js (3 tests)", "src/error.py    12   3   75%", "error: the build has failed",
        "    at run (./node_modules/other/index.js:3:9)", "src/a.py:3: note: See the manual",
        "  ./src/a.py:3: DeprecationWarning: old", "tests/test_a.py: 12 warnings", "SKIPPED [1] src/a.py:3: slow",
        "> eslint index.js --max-warnings 0", "other/a.py:3: error: not an input"})
    void aLineThatOnlyNamesAFileIsNoFinding(String line) {
        assertEquals(0, of(line).count());
    }

    @Test
    void positionsBelowAFileAreItsFindings() {
        var findings = of("""
                ./index.js
                   1:7  error  'a' is unused  no-unused-vars
                  12:1  error  'a' is unused  no-unused-vars

                ./web/src/main.ts
                  3:1  error  Unexpected var  no-var

                  4:1  belongs to no file
                """);

        assertEquals(Map.of("index.js", 2, "web/src/main.ts", 1), findings.byFile());
        assertEquals("2 × index.js 1:7  error  'a' is unused  no-unused-vars\n"
                + "1 × web/src/main.ts 3:1  error  Unexpected var  no-var", findings.messages(1_000));
    }

    @Test
    void theMessagesHaveEveryCauseOfFailedTests() {
        var output = "E   AttributeError: no attribute 'total'\n\ntests/test_a.py:3: AttributeError\n".repeat(30)
                + "E   AttributeError: no attribute 'price'\n\ntests/test_a.py:9: AttributeError\n";

        assertEquals("""
                31 × tests/test_a.py:3: AttributeError
                30 × E   AttributeError: no attribute 'total'
                1 × E   AttributeError: no attribute 'price'""", of(output).messages(1_000));
    }

    @Test
    void findingsVanishOnlyFromUntouchedFilesThatHaveNoneLeft() {
        var before = of("src/a.py:1: x\nsrc/error.py:1: x\nindex.js:1: x\nindex.js:2: x");

        assertEquals(Set.of("src/error.py"), of("index.js:1: x").vanishedSince(before, Set.of("src/a.py")));
    }

    @Test
    void manyFindingsAreSummedUpWithinTheLimitsAndEachFileIsInOneGroup() {
        var inputs = IntStream.range(0, 100_000).mapToObj(n -> "p" + n % 37 + "/m" + n + "/__init__.py").toList();
        var output = IntStream.range(0, 10_000)
                .mapToObj(n -> inputs.get(n % 1_000) + ":" + n + ": error: Name \"n" + n + "\" is not defined")
                .collect(Collectors.joining("\n"));

        var findings = new FindingCounts(output, inputs);

        var groups = findings.groups(200);
        assertEquals(1_000, findings.byFile().size());
        assertTrue(groups.size() > 150 && groups.size() <= 200, groups::toString);
        assertEquals(10_000, groups.values().stream().mapToInt(Integer::intValue).sum());
        for (var file : findings.byFile().keySet()) {
            assertEquals(1, groups.keySet()
                    .stream()
                    .filter(group -> group.equals(file)
                            || group.endsWith("*") && file.startsWith(group.replace("*", "")))
                    .count(), file);
        }
        assertEquals("10000 × p0/m0/__init__.py:0: error: Name \"n0\" is not defined", findings.messages(8_192));
    }

    @Test
    void messagesThatDoNotFitAreCounted() {
        var output = IntStream.range(0, 500).mapToObj(n -> "src/a.py:1: ü E" + n).collect(Collectors.joining("\n"));

        var messages = of(output).messages(1_000);

        assertTrue(messages.getBytes(StandardCharsets.UTF_8).length <= 1_000);
        assertTrue(messages.endsWith("left out: " + (501 - messages.lines().count())), messages);
    }
}
