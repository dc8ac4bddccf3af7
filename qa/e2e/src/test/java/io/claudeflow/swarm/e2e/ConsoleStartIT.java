package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A person with an empty home folder types {@code swarm console}, and does everything else in the browser. */
@Tag("thorough")
@EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
class ConsoleStartIT {
    private static final String WRONG_KEY = "sk-wrong-7d41";
    private static final String MARKUP = "<img src=x onerror=alert(1)>";
    /** The longest time for a step that includes the start of the swarm. */
    private static final Duration START = Duration.ofMinutes(5);
    private static final Pattern NUMBER = Pattern.compile("Invoice R-(\\d+)");

    @TempDir
    Path home;
    @TempDir
    Path folder;

    @AfterEach
    void stopTheSwarm() {
        var words = new ArrayList<>(Launch.client());
        words.add("down");
        new Command(words, RunningConsole.environment(home), home).run().ok();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void droppedDocumentsBecomeAWorkbook() throws IOException, InterruptedException {
        try (var provider = new ScriptedProvider(); var browser = new Browser()) {
            provider.model = ConsoleStartIT::answer;
            try (var console = RunningConsole.startAt(home, folder.resolve("first.log"))) {
                browser.open(console.link().group());
                browser.shows("Drop documents here");
                dropAndNameColumns(browser);
                connect(browser, provider);
                sampleAndRun(browser, provider);
                assertOnlyOwnRequestsAndNoMarkup(browser);
                console.process().destroy();
                console.process().waitFor();
            }
            try (var console = RunningConsole.startAt(home, folder.resolve("second.log"))) {
                browser.open(console.link().group());
                browser.shows("Your tables " + Pattern.quote(MARKUP) + " 8 documents .*Finished 1 to check");
                look(browser, "jobs");
                browser.click(MARKUP);
                stopTheSwarm();
                addDocuments(browser, provider);
                download(browser);
                assertOnlyOwnRequestsAndNoMarkup(browser);
                browser.click("Delete this table");
                browser.confirm();
                browser.shows("Drop documents here", "The table is deleted", "^(?!.*Your tables)");
            }
        }
        assertNoKeyIn(folder);
        assertNoKeyIn(home);
    }

    /** The model misreads the total of the third invoice. */
    private static String answer(ScriptedProvider.Turn turn) {
        int number = Integer.parseInt(NUMBER.matcher(turn.prompt()).results().toList().getLast().group(1));
        return """
                SAY {"seller": "Alder Print", "invoice number": "R-%d", "date": "2026-03-14", "currency": "EUR", \
                "net": %d, "tax": %d, "total": %d, "payer": "Birch Ltd"}""".formatted(number, 100 * number,
                20 * number, number == 3 ? 999 : 120 * number);
    }

    private static void writeInvoice(Path file, int number) throws IOException {
        Files.writeString(file, """
                Alder Print
                Invoice R-%d
                Date: 2026-03-14
                To: Birch Ltd
                Net: %d.00 EUR
                Tax: %d.00 EUR
                Total: %d.00 EUR
                """.formatted(number, 100 * number, 20 * number, 120 * number));
    }

    private void dropAndNameColumns(Browser browser) throws IOException {
        var documents = Files.createDirectory(folder.resolve(MARKUP));
        for (int number = 1; number <= 8; number++) {
            writeInvoice(documents.resolve(number == 1 ? MARKUP + ".txt" : number + ".txt"), number);
        }
        try (var huge = new RandomAccessFile(documents.resolve("huge.pdf").toFile(), "rw")) {
            huge.setLength(1L << 30);
        }
        browser.drop(documents);
        browser.shows("8 documents added", "huge.pdf has 1 GB, and a document can have at most \\d+ MB",
                "Connect a model first");
        browser.click("Add a column");
        browser.type("[aria-label='Name of column 8']", "payer,");
        browser.shows("The name “payer,” cannot have");
        browser.reload();
        browser.shows("The name “payer,” cannot have");
        browser.type("[aria-label='Name of column 8']", Browser.BACKSPACE);
        look(browser, "new-table");
    }

    private static void connect(Browser browser, ScriptedProvider provider) {
        browser.type("[name=provider]", "Another");
        browser.type("[name=address]", provider.endpoint());
        browser.type("[name=model]", Browser.SELECT_ALL + "scripted");
        browser.type("[name=key]", WRONG_KEY + Browser.ENTER);
        browser.showsWithin(START, "The model was not connected. The provider \\S+ refuses this key\\.",
                "Connect a model first");
        assertFalse(browser.text().contains(WRONG_KEY));
        browser.type("[name=key]", ScriptedProvider.KEY + Browser.ENTER);
        browser.shows("Your documents are sent to this model scripted", "You see these rows");

        // The rest of the test shows that a wrong key has not replaced the right one.
        browser.click("Models");
        browser.type("[name=address]", provider.endpoint());
        browser.type("[name=model]", "other");
        browser.type("[name=key]", WRONG_KEY + Browser.ENTER);
        browser.shows("Connected scripted Connect a model", "refuses this key");
        browser.click("Jobs");
        browser.click(MARKUP);
    }

    private static void sampleAndRun(Browser browser, ScriptedProvider provider) throws IOException {
        browser.shows("You see these rows");
        browser.click("Try 5 documents");
        browser.shows("Are these rows right", "total payer", "Birch Ltd");
        assertEquals(5, provider.served.size());
        look(browser, "sample");
        var stopped = new CompletableFuture<Void>();
        provider.model = turn -> {
            stopped.join();
            return answer(turn);
        };
        browser.click("Read the other 3");
        browser.shows("Reading: 5 of 8 documents");
        browser.click("Stop");
        browser.shows("Stopped after 5 of 8 documents");
        stopped.complete(null);
        browser.click("Go on");
        browser.shows("8 documents read", "Review 1 mark", "R-8");
        look(browser, "table");
    }

    private void addDocuments(Browser browser, ScriptedProvider provider) throws IOException {
        writeInvoice(folder.resolve("april.txt"), 9);
        browser.type("input[type=file][multiple]",
                folder.resolve("april.txt") + "\n" + folder.resolve(MARKUP).resolve("2.txt"));
        browser.showsWithin(START, "1 document added. The table had 1 already", "^(?!.*is not ready)");
        int calls = provider.served.size();
        browser.click("Read 1 new document");
        browser.showsWithin(START, "9 documents read", "R-9");
        assertEquals(calls + 1, provider.served.size());
    }

    private void download(Browser browser) throws IOException {
        var downloads = Files.createDirectory(folder.resolve("downloads"));
        browser.downloadInto(downloads);
        browser.click("Excel");
        var workbook = Awaitility.await("the workbook").until(() -> {
            try (var files = Files.list(downloads)) {
                return files.filter(file -> file.toString().endsWith(".xlsx")).toList();
            }
        }, files -> !files.isEmpty()).getFirst();
        var numbers = new TreeSet<String>();
        for (int row = 1; row <= 9; row++) {
            numbers.add(new WorkbookEditor(workbook).cell(row, "invoice number"));
        }
        assertEquals("[R-1, R-2, R-3, R-4, R-5, R-6, R-7, R-8, R-9]", numbers.toString());
    }

    private static void assertOnlyOwnRequestsAndNoMarkup(Browser browser) {
        assertEquals("[]", browser.value("performance.getEntriesByType('resource').map(entry => entry.name)"
                + ".filter(name => new URL(name).origin !== location.origin || name.includes('sk-'))").toString());
        assertEquals(0, browser.value("document.querySelectorAll('main img').length").asInt());
        assertEquals(List.of(), browser.errors());
    }

    private static void assertNoKeyIn(Path root) throws IOException {
        try (var files = Files.walk(root)) {
            var logs = files.filter(file -> file.toString().endsWith(".log") && Files.isRegularFile(file)).toList();
            assertTrue(logs.size() >= 2, logs::toString);
            for (var log : logs) {
                var text = Files.readString(log, StandardCharsets.ISO_8859_1);
                assertFalse(text.contains(WRONG_KEY) || text.contains(ScriptedProvider.KEY), log::toString);
            }
        }
    }

    /** Leaves pictures of the screen in the build folder. No screen is wider than its window. */
    private static void look(Browser browser, String name) throws IOException {
        var pictures = Files.createDirectories(Path.of("target/console-start"));
        for (int width : List.of(390, 1400)) {
            browser.width(width);
            assertEquals(width, browser.value("document.documentElement.scrollWidth").asInt(), name);
            for (var scheme : List.of("dark", "light")) {
                browser.scheme(scheme);
                Files.write(pictures.resolve(name + "-" + width + "-" + scheme + ".png"), browser.screenshot());
            }
        }
    }
}
