package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.kit.text.LikelySecrets;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogExcerptTest {
    private static final String CAUSE = "the licence header is missing";
    private static final String TOKEN = "the-swarms-own";
    private static final int LIMIT = 4 << 10;

    private static JobLog.Text read(String... parts) {
        var blocks = new LogBlocks();
        for (var part : parts) {
            var bytes = part.getBytes(UTF_8);
            blocks.write(bytes, 0, bytes.length);
        }
        assertTrue(blocks.text().length() < 2 << 20);
        var log = LogExcerpt.of(blocks.text(), new LikelySecrets(TOKEN), LIMIT);
        assertTrue(log.text().getBytes(UTF_8).length <= LIMIT);
        return log;
    }

    /** Lines that are not alike. */
    private static String chatter(int count) {
        var random = new Random(count);
        return IntStream.range(0, count)
                .mapToObj(_ -> random.ints(8, 'a', 'z')
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining("", "the step works on the file ", "\n")))
                .collect(Collectors.joining());
    }

    @Test
    void timesColoursSectionsAndProgressAreRemoved() {
        assertEquals(new JobLog.Text("##[group]Run make\nred\n100%", true), read("""
                \uFEFF2026-01-01T00:00:00.1234567Z ##[group]Run make\r
                2026-01-01T00:00:01.1234567Z \033[31mred\033[0m\0
                2026-01-01T00:00:02.1234567Z 10%\r100%
                """));
        assertEquals(new JobLog.Text("$ make\none line\n[the job's script has ended]\nERROR: Job failed", true),
                read("""
                        2026-01-01T00:00:00.000000Z 00O section_start:1:step_script[collapsed=true]\r\033[0K
                        2026-01-01T00:00:00.000000Z 00O+\033[32;1m$ make\033[0;m
                        2026-01-01T00:00:00.000000Z 01E one\s
                        2026-01-01T00:00:00.000000Z 01E+line
                        2026-01-01T00:00:00.000000Z 00O section_end:2:step_script\r\033[0Ksection_end:2:other\r\033[0K
                        2026-01-01T00:00:00.000000Z 00O+\033[31;1mERROR: Job failed
                        """));
    }

    @ParameterizedTest
    @CsvSource({"'##[error]Process completed with exit code 1.', 500", "'  ❌  Failure - Main make', 500",
        "[runner]: exitcode '1': failure, 500", "'section_end:1:step_script\r\033[0K', 500",
        "'##[error]Process completed with exit code 1.', 100000",
        "'section_end:1:step_script\r\033[0K', 100000"})
    void theLinesBeforeTheFailureStayHoweverLongTheCleanUpIs(String mark, int cleanUp) {
        var log = read(chatter(50_000), CAUSE + "\n" + mark + "\n", chatter(cleanUp), "the last line");
        assertTrue(log.text().contains(CAUSE) && log.text().endsWith("\nthe last line"), log.text());
        assertTrue(log.text().startsWith("[... lines left out: ") && !log.complete());
    }

    @Test
    void aCauseStaysIfItsOwnStepCleansUpOrAnotherStepFailsToo() {
        var mark = "##[error]Process completed with exit code 1.\n";
        var routine = IntStream.range(0, 5_000)
                .mapToObj(number -> "Stopping shop-" + number + "\nRemoved c" + number + "f\n")
                .collect(Collectors.joining());
        assertTrue(read(chatter(500), CAUSE + "\n", routine, mark).text().contains(CAUSE));
        assertTrue(read(chatter(500), CAUSE + "\n", routine).text().contains(CAUSE));
        assertTrue(read("a.c:1: error: " + CAUSE + "\n", chatter(5_000), mark).text().contains(CAUSE));
        assertTrue(read(chatter(500), CAUSE + "\n", mark, chatter(500), mark).text().contains(CAUSE));
        assertTrue(read(mark, chatter(500), CAUSE + "\n", mark, chatter(500)).text().contains(CAUSE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--- FAIL: TestCart (5.19s)", "• [FAILED] [1.014 seconds]", "  ● cart › adds a line"})
    void theReasonBelowAFailedTestStaysIfManyOthersFollow(String failed) {
        var log = read(chatter(500), failed + "\n    cart_test.go:47\n    " + CAUSE + "\n", chatter(300),
                chatter(400).replaceAll("(?m)^", "ok  "), "##[error]Process completed with exit code 1.\n");
        assertTrue(log.text().contains(failed) && log.text().contains(CAUSE), log.text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "日本 ", "\uD83D\uDE00", "\n", "1\r", "\033["})
    void megabytesOfOneKindKeepTheLimitAndTheEnd(String part) {
        assertTrue(read(part.repeat(3 << 20), "\n" + CAUSE).text().endsWith(CAUSE));
    }

    @Test
    void secretsAreMaskedAlsoIfTheyAreColouredEncodedOrNamedFarAbove() {
        var text = read("export DEPLOY_TOKEN=hunter2-x\n", chatter(500), "hunter2-x was refused\n",
                "the-swarms\033[1m-own\n", Base64.getEncoder().encodeToString(TOKEN.getBytes(UTF_8))).text();
        assertTrue(text.contains("\n*** was refused\n***\n***"), text);
        assertFalse(text.contains("hunter2"));
    }
}
