package io.claudeflow.swarm.jobs.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsualCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            go.mod               | module shop                                    | go test ./...
            build.gradle         | plugins {}                                     | gradle test
            build.gradle.kts     | plugins {}                                     | gradle test
            uv.lock              | name = "pytest"                                | uv run pytest -q
            requirements-dev.txt | pytest==9.0                                    | pytest -q
            test_cart.py         | import unittest                                | python3 -m unittest
            test_cart.py         | def test_total(): pass                         | pytest -q
            package.json         | {"scripts": {"test": "vitest"}}                | npm test
            package.json         | {"scripts": {"test": "echo \\"Error: no test"}} | none
            Makefile             | test: all                                      | make test
            Makefile             | test := 1                                      | none
            notes.txt            | pytest                                         | none
            """)
    void aFileOfTheProjectTellsHowItsTestsRun(String file, String content, String check, @TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve(file), content);

        assertEquals(check, UsualCheck.of(folder).orElse("none"));
    }
}
