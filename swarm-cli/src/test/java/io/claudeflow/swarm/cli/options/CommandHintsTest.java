package io.claudeflow.swarm.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CommandHintsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run: swarm task items a                    | run: swarm task items --data-dir /d --namespace shop a
            run: swarm task items a --data-dir /d -n shop | run: swarm task items a --data-dir /d -n shop
            see: swarm status; or: swarm up --data-dir /d | see: swarm status --data-dir /d --namespace shop; or: swarm up --data-dir /d
            """)
    void aRecommendedCommandHasEachOptionOnce(String message, String expected) {
        var typed = new CommandLine(new ServiceOptions()).parseArgs("--data-dir", "/d", "-n", "shop");
        assertEquals(expected, new CommandHints("swarm", typed).complete(message));
    }
}
