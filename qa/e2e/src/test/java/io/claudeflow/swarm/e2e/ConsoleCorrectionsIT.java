package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Correcting a table in the console. It saves its pictures as {@link ConsoleIT} does. */
@Tag("thorough")
@OnSharedSwarm
@EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
class ConsoleCorrectionsIT {
    private static final String NAMESPACE = "correction-screens";
    private static final Pattern INVOICE = Pattern.compile("Billed to: (.*)\\s+Due: (.*)\\s+Subtotal: (.*)");

    @Test
    void aCorrectedCellStaysAndMarksTheSameMistakeInOtherRows(LocalSwarm local, @TempDir Path folder)
            throws IOException {
        try (var provider = new ScriptedProvider(); var swarm = new LlmSwarm(local, NAMESPACE)) {
            swarm.apply(
                    "topology: mesh\nreplicas: 1\nhiveMind: {replicas: 1}\nmemory: {replication: 1}\nneural: {enabled: false}\nagentTemplate: {llm: "
                            + provider.llm() + "}")
                    .ready();
            provider.model = ConsoleCorrectionsIT::takeTheSubtotal;
            var submitted = local.bash("swarm extract " + invoices(folder)
                    + " --fields 'payer, due:date, total:number' -n " + NAMESPACE + " 2>&1").ok().out();
            var task = submitted.replaceFirst("(?s).*task: (extract-\\w+).*", "$1");
            var output = Files.createDirectories(Path.of("target/console-corrections").toAbsolutePath());
            try (var console = RunningConsole.start(local, NAMESPACE, output); var browser = new Browser()) {
                browser.open(console.link().group());
                browser.shows("Drop documents here");
                browser.open(console.link().group(1) + "/#/tasks/" + task);
                correctByKeyboard(browser);
                look(browser, "write".equals(System.getProperty("swarm.docs"))
                        ? LocalSwarm.REPOSITORY.resolve("docs/images")
                        : output);
                acceptConfirmAndUndo(browser);
                assertEquals(List.of("110.00", "200", "330"), swarm.command("task items " + task + " -o csv")
                        .lines()
                        .skip(1)
                        .map(line -> line.split(",", -1)[4])
                        .toList());

                local.kubectl("annotate", "--overwrite", "-n", NAMESPACE, "swarmtask/" + task,
                        "swarm.claudeflow.io/submitted-by=grace").ok();
                browser.shows("You cannot correct this table: .* was submitted by grace");
                assertEquals(List.of(), browser.errors());
            }
            assertEquals(3, provider.served.size(), "a correction calls no model");
        }
    }

    private static Path invoices(Path folder) throws IOException {
        var invoices = Files.createDirectory(folder.resolve("invoices"));
        var payers = List.of("Ada Lovelace", "Birkenfeld AG", "Cyan Studio");
        for (int number = 1; number <= payers.size(); number++) {
            Files.writeString(invoices.resolve("nordlicht-" + number + ".txt"), """
                    Nordlicht Druck GmbH, Hafenstrasse 12, Hamburg
                    Invoice for posters and leaflets
                    Billed to: %s
                    Due: 2030-02-1%d
                    Subtotal: %<d00.00
                    VAT: %<d0.00
                    Amount to pay: %<d%<d0.00
                    Thank you for your order.
                    """.formatted(payers.get(number - 1), number));
        }
        return invoices;
    }

    private static String takeTheSubtotal(ScriptedProvider.Turn turn) {
        var invoice = INVOICE.matcher(turn.prompt()).results().findFirst().orElseThrow();
        return "SAY {\"payer\": \"%s\", \"due\": \"%s\", \"total\": %s}".formatted(invoice.group(1), invoice.group(2),
                invoice.group(3).replace(".00", ""));
    }

    private static void correctByKeyboard(Browser browser) {
        browser.shows("3 files, 0 to check");
        browser.click("100");
        browser.shows("Subtotal: 100.00", "a number such as");
        browser.press("<b>" + Browser.ENTER);
        browser.shows("<b> \"<b>\" does not fit the field total");
        // The keys follow the Enter that opens the cell without a pause, and no request is answered meanwhile.
        browser.network(2000, false);
        browser.press(Browser.ENTER + "1e400" + Browser.ENTER);
        browser.shows("1e400 \"1e400\" does not fit the field total");
        browser.press(Browser.ENTER + "110,00" + Browser.ENTER);
        browser.click("Birkenfeld AG");
        browser.press("Birken");
        browser.shows("The value is corrected");
        browser.network(0, false);
        browser.shows("3 files, 2 to check", "Use 220", "Use 330");
        assertEquals("110.00", browser.value("document.querySelector('.value.corrected').textContent").asText());
        assertEquals("Birken", browser.value("document.activeElement.value").asText(), "the next cell keeps its text");
        browser.click("Close");
        browser.press(Browser.ENTER + Browser.ENTER);
        browser.shows("The value is confirmed");
        assertEquals("value confirmed", browser.value("document.activeElement.className").asText());
    }

    private static void look(Browser browser, Path pictures) throws IOException {
        browser.click("200");
        browser.shows("a number such as");
        browser.reload();
        browser.shows("total: To check: .*nordlicht-1.txt", "a number such as");
        for (int width : List.of(390, 1400)) {
            browser.width(width);
            Files.write(pictures.resolve("console-correction-" + width + ".png"), browser.screenshot());
            assertTrue(browser.value("document.documentElement.scrollWidth <= innerWidth").asBoolean());
        }
        browser.click("Close");
    }

    private static void acceptConfirmAndUndo(Browser browser) {
        browser.click("Use 330");
        browser.shows("3 files, 1 to check");
        browser.click("Use 220");
        browser.shows("3 files, 0 to check");
        browser.click("220");
        browser.shows("the model gave 200");
        browser.click("Undo the correction");
        browser.shows("3 files, 1 to check");
        browser.click("Confirm");
        browser.click("✓ Confirmed");
        browser.shows("no longer confirmed", "110.00 Review Confirm ");
    }
}
