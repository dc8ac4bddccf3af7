package io.claudeflow.swarm.cli.task.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Line;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.PagedList;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.jobs.history.History;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TaskTableTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:01:00Z");
    private static final String ENDED = "finishedAt: '2026-01-01T12:00:30Z', ";
    private static final String COST = "usage: {calls: 2, cost: 0.25, costBasis: {currency: USD}}";
    private static final String FIX = "task: Round it, consensus: {check: {task: pytest -q}}";
    private static final String IN_SHOP = "generateName: fix-, annotations: {swarm.claudeflow.io/folder: /home/ada/shop}";

    private static KubeObject task(String name, String metadata, String spec, String status) {
        var yaml = """
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: %s, uid: %1$s, namespace: a, generation: 2, creationTimestamp: '2026-01-01T12:00:00Z', %s}
                spec: {executor: llm, %s}
                status: {%s}
                """
                .formatted(name, metadata, spec, status);
        return new KubeObject(PagedList.outline(ManifestReader.parse("test", yaml).getFirst().json()));
    }

    private static KubeObject part(int number, String status) {
        return task("t-" + number,
                "labels: {swarm.claudeflow.io/job: extract, swarm.claudeflow.io/table: t}, annotations: {"
                        + "swarm.claudeflow.io/source: /data/r.csv, swarm.claudeflow.io/part: " + number + "/3}",
                "subtasks: [{answer: {properties: {due: {}, payer: {}}, required: [payer, due]}}]",
                ENDED + COST + ", subtasks: [{done: 2000/2000}], " + status);
    }

    private static List<String> lines(boolean interactive, KubeObject... tasks) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        new TaskTable(new Terminal(out, out, interactive, false, 24, 80), namespace -> " -n " + namespace, NOW, false)
                .print(new History(List.of(tasks), false).rowsWithWholeTables());
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    /** The column MESSAGE of the only row, in a pipe. */
    private static String message(KubeObject... tasks) {
        var lines = lines(false, tasks);
        assertEquals(List.of("NAME", "PHASE", "FROM", "AGO", "TOOK", "MESSAGE"), List.of(lines.getFirst().split(" +")));
        assertEquals(2, lines.size(), lines::toString);
        return lines.getLast().substring(lines.getFirst().indexOf("MESSAGE"));
    }

    @Test
    void aPatchHasItsVerdictCostFolderAndCheck() {
        var unproven = task("fix-a", IN_SHOP, FIX, ENDED + COST
                + ", phase: Completed, proof: {proven: false, message: 'Not proven: no test.'}, warnings: ['Not proven: no test.', odd]");

        assertEquals("not proven, 1 warning; $0.25; /home/ada/shop: pytest -q \"Round it\"; no test; odd",
                message(unproven));
        assertEquals(List.of("NAME    PHASE       AGO   COST    MESSAGE",
                "fix-a   Completed   30s   $0.25   not proven, 1 warning", "  /home/ada/shop: pytest -q \"Round it\"",
                "  no test; odd"), lines(true, unproven));
    }

    @Test
    void aJobOnARepositoryHasItsPullRequestAndItsCorrectedCheck() {
        assertEquals("proven, pull request 7; $0.25; git.example/a/b: make \"Round it\"; https://git.example/7",
                message(task("fix-a", "generateName: fix-",
                        FIX + ", inputs: [{git: {url: 'https://me:secret@git.example/a/b.git'}}]",
                        ENDED + COST + ", phase: Completed, proof: {proven: true}, corrections: {check: make},"
                                + " pullRequest: {state: Delivered, number: 7, url: 'https://git.example/7'}")));
    }

    @Test
    void aCostThatLacksSomeCallsSaysSo() {
        assertTrue(message(task("fix-a", IN_SHOP, FIX,
                "phase: Running, usage: {calls: 2, models: [{model: a}, {model: b, cost: 0.25, costBasis: {currency: USD}}]}"))
                .contains("; at least $0.25; "));
    }

    @Test
    void jobsAndTasksOfRelease050SayWhatTheyHaveRecorded() {
        var warned = ENDED + "phase: Completed, message: 'completed; see .status.warnings', ";

        assertEquals("6 documents, 2 to check; 3k tokens; in: \"Who pays?\"",
                message(task("extract-a", "generateName: extract-",
                        "reuse: extract-096886d6a5e49d1a, each: {pattern: '**'}, subtasks: [{task: 'Who pays?', items: [in/a.pdf]}]",
                        warned + "warnings: ['to check: 2 of 6 files, such as'], subtasks: [{done: 6/6}], usage: {calls: 6, inputTokens: 3208}")));
        assertEquals("warning: it is cut", message(task("t", "", "task: x", warned + "warnings: [it is cut]")));
    }

    @Test
    void thePartsOfATableAreOneJob() {
        var first = part(1, "phase: Completed, warnings: ['to check: 3 of 2000 rows, such as']");
        var second = part(2, "phase: Failed, message: '2 of 2000 rows failed (7, 8); row 7 failed: no JSON'");

        assertEquals("6,000 rows, 2 failed, 3 to check; $0.75; /data/r.csv: payer, due; row 7 failed: no JSON",
                message(second, part(3, "phase: Completed"), first));
        assertEquals("interrupted, 2 of 3 parts, 4,000 rows, 2 failed, 3 to check; $0.50; /data/r.csv: payer, due; "
                + "to go on, repeat its command, or: swarm task wait t-1 -n a", message(first, second));
    }

    @Test
    void theCountsOfATableDoNotDependOnTheWordsOfItsStatus() {
        var first = part(1,
                "phase: Completed, warnings: [look at some, odd], items: {failed: 0, toCheck: 3, toCheckWarning: look at some}");
        var second = part(2,
                "phase: Failed, message: any words, codes: [BudgetSpent], items: {failed: 2, toCheck: 0, firstFailure: no money}");

        assertEquals("over budget, 2 of 3 parts, 4,000 rows, 2 failed, 3 to check, 1 warning; $0.50; "
                + "/data/r.csv: payer, due; no money", message(first, second));
    }

    @Test
    void theCountAfterTheCorrectionsHoldsUntilTheTableRunsAgain() {
        var first = part(1, "phase: Completed, items: {failed: 0, toCheck: 30}");
        var others = List.of(part(2, "phase: Completed"), part(3, "phase: Completed"));
        Map.of("0 0 3 2026-01-01T12:00:30Z", "6,000 rows;",
                "7 2 3 2026-01-01T12:00:30Z", "6,000 rows, 7 rows to check;",
                "0 0 3 2026-01-01T12:00:10Z", "6,000 rows, 30 to check;",
                "edited", "6,000 rows, 30 to check;").forEach((note, expected) -> {
                    first.json().withObject("/metadata/annotations").put("swarm.claudeflow.io/to-check", note);
                    assertTrue(message(first, others.getFirst(), others.getLast()).startsWith(expected), note);
                });
    }

    @Test
    void aTableThatLacksPartsIsInterruptedOnlyIfNothingElseHasStoppedIt() {
        var cancelled = part(1, "phase: Completed");
        cancelled.json().withObject("/metadata/annotations").put("swarm.claudeflow.io/table-cancelled", "true");
        var awaited = part(1, "phase: Completed");
        awaited.json()
                .withObject("/metadata/annotations")
                .put("waiting.swarm.claudeflow.io/1-a", "2999-01-01T00:00:00Z");

        assertTrue(message(cancelled).startsWith("cancelled, 1 of 3 parts"));
        assertTrue(message(awaited).startsWith("1 of 3 parts"));
        assertTrue(message(part(3, "phase: Completed")).startsWith("1 of 3 parts"), "the others were deleted");
        assertTrue(message(part(1, "phase: Failed, message: '2000 of 2000 rows failed (1); row 1 failed: no key'"))
                .matches("1 of 3 parts, .*no key"));
    }

    @Test
    void onlyAJobThatASignalHasSuspendedSaysHowToGoOn() {
        var metadata = "labels: {swarm.claudeflow.io/job: fix}, annotations: {swarm.claudeflow.io/interrupted: '%d'}";

        assertTrue(message(task("fix-a", metadata.formatted(2), FIX + ", suspend: true", "phase: Suspended"))
                .matches("interrupted; no calls; .*swarm task wait fix-a -n a"));
        assertTrue(message(task("fix-a", metadata.formatted(1), FIX + ", suspend: true", "phase: Suspended"))
                .startsWith("no verdict yet; "));
    }

    @Test
    void longAndOddTextsStayWithinTheirLines() {
        var odd = "\\e[2J\\u202e\\n" + "表😀".repeat(500);
        var lines = lines(true,
                task("fix-a", "generateName: fix-, annotations: {swarm.claudeflow.io/folder: \"/" + odd + "/shop\"}",
                        "consensus: {check: {task: \"make" + odd + "\"}}",
                        ENDED + "phase: Failed, message: \"" + odd + "\""));

        assertEquals(4, lines.size());
        assertTrue(lines.get(2).matches("  ….*/shop: make \\[2J 表😀.*…"), lines::toString);
        assertTrue(lines.stream().allMatch(line -> Line.cells(line) <= 80 && line.matches("\\P{C}*")), lines::toString);
    }
}
