package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The lists after real jobs. Some of their figures come from the hive-mind's sentences, so this test fails if one of those is reworded. It saves
 * its pictures as {@link ConsoleIT} does.
 */
@Tag("thorough")
@OnSharedSwarm
class JobListsIT {
    private static final String NAMESPACE = "job-lists";

    @Test
    void eachJobHasItsSubjectItsEndAndItsCost(LocalSwarm local, @TempDir Path folder) throws IOException {
        try (var provider = new ScriptedProvider(); var swarm = new LlmSwarm(local, NAMESPACE)) {
            swarm.apply(
                    "topology: mesh\nreplicas: 1\nhiveMind: {replicas: 1}\nmemory: {replication: 1, persistence: true}\nneural: {enabled: false}\nagentTemplate: {llm: "
                            + provider.llm()
                                    .replaceFirst("}$",
                                            ", prices: {scripted: {input: 30, output: 150, currency: USD}}}")
                            + "}")
                    .ready();
            provider.model = JobListsIT::reply;
            var terminal = new Terminal(local::bash).with("cd " + folder + "; job() { swarm \"$@\" -n " + NAMESPACE
                    + " </dev/null || true; }\n");
            terminal.ok("""
                    mkdir shop invoices; cd shop; echo 41 > price
                    job fix 'grep 42 price' --candidates 1
                    job fix 'test -s price' --candidates 1 --prompt 'Raise the <b>price</b>.'
                    job fix 'grep 43 price' --candidates 1 --tokens 10
                    cd ..; echo 'Zoë pays.' > invoices/a.txt; echo 'Ann pays.' > invoices/b.txt
                    job extract invoices --fields payer
                    printf 'text\\nfine\\nillegible\\n' > reviews.csv
                    job extract reviews.csv --fields payer --items-per-task 1
                    """);

            for (var command : List.of("swarm task list", "swarm status")) {
                terminal.stdout(command + " -n " + NAMESPACE)
                        .says("  proven; $0.0", "/shop: grep 42 price", "  not proven",
                                "/shop: test -s price \"Raise the <b>price</b>.\"", "  over budget",
                                "2 documents, 1 to check; $0.009", "/invoices: payer", "2 rows, 1 failed; $0.0",
                                "/reviews.csv: payer; row 2 failed")
                        .doesNotSay("NOT FINE")
                        .doesNotSay(".status");
            }
            if (Browser.installed()) {
                var tables = "kubectl -n " + NAMESPACE + " get swarmtasks -l swarm.claudeflow.io/table -o name";
                look(local, terminal.value(tables + " | sed -n 's|.*/\\(.*\\)-1$|\\1|p'"),
                        (browser, origin) -> new JobResultScreens(terminal, provider, browser, origin, folder));
                terminal.ok(tables + " | xargs -r kubectl -n " + NAMESPACE + " wait --for=delete");
            }
        }
    }

    private static String reply(ScriptedProvider.Turn turn) {
        if (turn.request().path("tools").toString().contains("shell")) {
            return turn.outputs().isEmpty() ? ScriptedProvider.shell("echo 42 > price") : "SAY The price is 42.";
        }
        return turn.prompt().contains("illegible") ? "SAY I cannot read it." : "SAY {\"payer\": \"Zoë\"}";
    }

    private static void look(LocalSwarm local, String table, BiFunction<Browser, String, JobResultScreens> screens)
            throws IOException {
        var output = Files.createDirectories(Path.of("target/console-jobs").toAbsolutePath());
        var pictures = "write".equals(System.getProperty("swarm.docs"))
                ? LocalSwarm.REPOSITORY.resolve("docs/images")
                : output;
        try (var console = RunningConsole.start(local, NAMESPACE, output); var browser = new Browser()) {
            browser.open(console.link().group());
            browser.shows("Jobs from the command line", "grep 42 price");
            browser.click("Add documents");
            browser.shows("2 documents read", "Review 1 mark", "Add documents: drop them here");
            browser.click("Swarm");
            browser.shows("Latest jobs", "grep 42 price");
            browser.click("All tasks");
            browser.shows("New task", "2 rows, 1 failed", "Raise the <b>price</b>.", "over budget");
            for (int width : List.of(390, 1400)) {
                browser.width(width);
                Files.write(pictures.resolve("console-jobs-" + width + ".png"), browser.screenshot());
                assertTrue(browser.value("document.documentElement.scrollWidth <= innerWidth").asBoolean());
            }
            browser.type("input[type=search]", "/invoices");
            browser.shows("All 1 ", "2 documents, 1 to check");
            browser.click("Tasks");
            browser.click(table + "-1");
            browser.shows("without an answer in all parts: swarm task retry " + table + "-1");
            assertFalse(browser.text().contains("Run again"), "one part would overspend the budget of its table");
            var results = screens.apply(browser, console.link().group(1));
            results.aTableOfPartsIsShownAndDownloadedWhole(table);
            browser.click("Delete");
            browser.confirm();
            browser.shows("New task", "All 4 ");
            results.aCorrectionChangesTheCountOfEveryTableWithThatDocument();
            results.aStoppedTableIsDownloadedAndOnlyItsMissingRowIsPaidFor();
            results.gitAppliesADownloadedAndACopiedPatch();
            assertEquals(List.of(), browser.errors());
        }
    }
}
