package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Reviewing the marks of a table beside their documents. Its pictures are in target/console-review. */
@Tag("thorough")
@OnSharedSwarm
@EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
class ConsoleReviewIT {
    private static final int MARKS = 30;
    private static final int DELAY_MILLIS = 2000;
    private static final int MILLIS_PER_KEY = 50;
    private static final Pattern NUMBER = Pattern.compile("Invoice R-(\\d+)");
    /** Notes each document whose picture was loaded when Enter was pressed for it. It does not ask the review what it believes. */
    private static final String NOTE_SEEN = """
            (window.seen = [], addEventListener('keydown', ({ key }) => {
              const picture = document.querySelector('.paper img');
              if (key === 'Enter' && picture?.naturalWidth && picture.checkVisibility()) seen.push(picture.alt.split('/').at(-1));
            }, true))""";

    private interface Steps {
        void run(Browser browser, LlmSwarm swarm, String task) throws IOException;
    }

    private static void review(LocalSwarm local, String namespace, Path documents, String fields,
            Function<Integer, String> answers, Steps steps) throws IOException {
        try (var provider = new ScriptedProvider(); var swarm = new LlmSwarm(local, namespace)) {
            swarm.apply(
                    "topology: mesh\nreplicas: 1\nhiveMind: {replicas: 1}\nmemory: {replication: 1}\nneural: {enabled: false}\nagentTemplate: {llm: "
                            + provider.llm() + "}")
                    .ready();
            provider.model = turn -> "SAY " + answers.apply(
                    Integer.valueOf(NUMBER.matcher(turn.prompt()).results().findFirst().orElseThrow().group(1)));
            var task = local.bash("swarm extract " + documents + " " + fields + " -n " + namespace + " 2>&1")
                    .ok()
                    .out()
                    .replaceFirst("(?s).*task: (extract-\\w+).*", "$1");
            try (var console = RunningConsole.start(local, namespace, output()); var browser = new Browser()) {
                browser.open(console.link().group());
                until(browser, "localStorage.length > 0");
                browser.open(console.link().group(1) + "/#/tasks/" + task);
                steps.run(browser, swarm, task);
                assertEquals(List.of(), browser.errors());
            }
        }
    }

    private static Path output() throws IOException {
        return Files.createDirectories(Path.of("target/console-review").toAbsolutePath());
    }

    @Test
    void fastKeysOnASlowConnectionLoseNothingAndConfirmNothingUnseen(LocalSwarm local, @TempDir Path folder)
            throws IOException {
        for (int number = 10; number < 10 + MARKS; number++) {
            Files.writeString(folder.resolve(number + ".pdf"),
                    pdf(List.of("Invoice R-" + number, "Amount to pay: " + total(number))));
        }
        review(local, "review-keys", folder, "--fields 'total:number'", number -> "{\"total\": 9" + number + ".25}",
                (browser, swarm, task) -> {
                    browser.shows("Review 30 marks");
                    browser.network(DELAY_MILLIS, false);
                    browser.value(NOTE_SEEN);
                    browser.value("document.querySelector('a.primary').focus()");
                    browser.press(Browser.ENTER);
                    untilVisible(browser, "10.pdf");

                    // A person types without looking, and so overtakes the pages.
                    browser.press(IntStream.range(10, 10 + MARKS)
                            .mapToObj(number -> (isCorrected(number) ? total(number) : "") + Browser.ENTER)
                            .collect(Collectors.joining()), MILLIS_PER_KEY);
                    var seen = browser.value("seen").valueStream().map(JsonNode::asText).toList();
                    until(browser, "!document.body.innerText.includes('Saving')");
                    var settled = settled(swarm, task);
                    assertFalse(settled.isEmpty());
                    assertTrue(seen.size() < MARKS && seen.containsAll(settled), seen + " lacks some of " + settled);
                    System.out.println(
                            "Saved at once: " + settled.size() + ", left for later: " + (MARKS - settled.size()));

                    // The other marks come again with their typed texts, also after a reload.
                    browser.reload();
                    browser.shows("\\b" + (MARKS - settled.size()) + " marks left");
                    for (int number = 10; number < 10 + MARKS; number++) {
                        if (!settled.contains(number + ".pdf")) {
                            untilVisible(browser, number + ".pdf");
                            browser.press(Browser.ENTER, MILLIS_PER_KEY);
                        }
                    }
                    browser.reload();
                    browser.shows("\\b0 marks left");
                    until(browser, "!document.body.innerText.includes('Saving')");
                    assertEquals(MARKS, settled(swarm, task).size());
                    assertEquals(IntStream.range(10, 10 + MARKS)
                            .mapToObj(number -> isCorrected(number) ? total(number) : "9" + number + ".25")
                            .toList(), column(swarm, task, 2));
                });
    }

    private static boolean isCorrected(int number) {
        return number % 3 != 0;
    }

    private static String total(int number) {
        return number + "34." + number;
    }

    /** The documents that are no longer to check, as the command sees them. */
    private static List<String> settled(LlmSwarm swarm, String task) {
        return rows(swarm, task).stream()
                .filter(row -> !row.contains("to check"))
                .map(row -> row.split("[/,]", -1)[1])
                .toList();
    }

    private static List<String> column(LlmSwarm swarm, String task, int at) {
        return rows(swarm, task).stream().map(row -> row.split(",", -1)[at]).toList();
    }

    private static List<String> rows(LlmSwarm swarm, String task) {
        return swarm.command("task items " + task + " -o csv").lines().skip(1).toList();
    }

    @Test
    void valuesInListsTextsAndWholeDocumentsAreReviewed(LocalSwarm local, @TempDir Path folder) throws IOException {
        var documents = Files.createDirectory(folder.resolve("documents"));
        Files.writeString(documents.resolve("a.pdf"), pdf(List.of("Invoice R-1", "Nordlicht Druck GmbH"),
                List.of("Posters 120.50", "Leaflets 1.113,40", "Amount to pay: 1.233,90")));
        Files.writeString(documents.resolve("b.txt"),
                "Invoice R-2\n<b>Cyan</b> Studio\nLogo 70.00\nAmount to pay: 83.30");
        Files.copy(documents.resolve("b.txt"), documents.resolve("c.txt"));
        var schema = Files.writeString(folder.resolve("schema.json"),
                """
                        {"type": "object", "properties": {"total": {"type": "number"}, "lines": {"type": "array", "items": {"type": "object",
                         "properties": {"name": {"type": "string"}, "amount": {"type": "number"}}}}}}""");
        var answers = List.of(
                """
                        {"total": 1233.90, "lines": [{"name": "Posters", "amount": 120.50}, {"name": "Leaflets", "amount": 1118.40}]}""",
                """
                        {"total": 88.30, "lines": [{"name": "Logo", "amount": 70.00}]}""");
        review(local, "review-kinds", documents, "--answer " + schema, number -> answers.get(number - 1),
                (browser, swarm, task) -> {
                    browser.click("Review 5 marks");
                    takeAWordOfAPage(browser);
                    undoAndGetARefusal(browser);
                    acceptWholeDocuments(browser);
                    assertEquals(List.of("1233.90", "83.30", "83.30"), column(swarm, task, 2));
                    assertTrue(rows(swarm, task).getFirst().contains("1113.40"));
                    assertEquals(3, settled(swarm, task).size());
                });
    }

    private static void takeAWordOfAPage(Browser browser) throws IOException {
        browser.shows("5 marks left", "lines 2, amount This value was not found", "Page 2 of 2");
        browser.clickOn(".values button");
        until(browser, "document.querySelector('.paper .selected')");
        look(browser, "page");
        browser.clickOn(".values .to-check");
        browser.clickOn(".paper .word:nth-of-type(4)");
        until(browser, "document.activeElement.value === '1113.40'");
        browser.press(Browser.ENTER);
        untilVisible(browser, "b.txt");
        browser.shows("4 marks left", "<b>Cyan</b> Studio");
    }

    private static void undoAndGetARefusal(Browser browser) throws IOException {
        browser.pressWithControl("z");
        browser.shows("5 marks left", "undone");
        untilVisible(browser, "a.pdf");
        assertEquals("1118.40", browser.value("document.activeElement.value").asText());
        browser.press(Browser.DOWN);
        untilVisible(browser, "b.txt");
        browser.press(Browser.UP);
        untilVisible(browser, "a.pdf");
        browser.network(0, true);
        browser.press("1113.40" + Browser.ENTER);
        browser.shows("will be saved as soon as possible");
        browser.network(0, false);
        untilVisible(browser, "b.txt");
        browser.press("8x.30" + Browser.ENTER);
        browser.click("1 value not saved");
        browser.shows("\"8x.30\" does not fit the field total");
        assertEquals("8x.30", browser.value("document.activeElement.value").asText());
        look(browser, "text");
        untilVisible(browser, "b.txt");
        browser.press("83.30" + Browser.ENTER);
    }

    /** The corrections of a document apply to its copy too, but do not say that the copy belongs into the table. */
    private static void acceptWholeDocuments(Browser browser) throws IOException {
        browser.shows("The whole document Lines may lack a row");
        untilVisible(browser, "b.txt");
        browser.press(Browser.ENTER);
        browser.shows("1 mark left");
        browser.press(Browser.DOWN);
        browser.shows("The whole document The file has the same content as documents/b.txt");
        look(browser, "whole");
        untilVisible(browser, "c.txt");
        browser.press(Browser.ENTER);
        browser.shows("Nothing is left to check");
        browser.click("Undo");
        // A confirmation belongs to the content, so the undoing opens the mark of the original again too.
        browser.shows("2 marks left", "The whole document");
        untilVisible(browser, "c.txt");
        browser.press(Browser.ENTER);
        untilVisible(browser, "b.txt");
        browser.press(Browser.ENTER);
        browser.shows("Nothing is left to check");
    }

    private static void look(Browser browser, String name) throws IOException {
        for (int width : List.of(390, 1400)) {
            browser.width(width);
            for (var scheme : List.of("dark", "light")) {
                browser.scheme(scheme);
                Files.write(output().resolve(name + "-" + width + "-" + scheme + ".png"), browser.screenshot());
            }
            assertTrue(browser.value("document.documentElement.scrollWidth <= innerWidth").asBoolean());
        }
    }

    private static void untilVisible(Browser browser, String item) {
        until(browser, "document.querySelector('.review-screen')?.dataset.visible?.endsWith('/" + item + "')");
    }

    private static void until(Browser browser, String condition) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertTrue(browser.value("Boolean(" + condition + ")").asBoolean(),
                        () -> condition + " is false in: " + browser.text()));
    }

    /** A PDF with these lines on each of its pages. Readers find its objects without a table of their positions. */
    @SafeVarargs
    private static String pdf(List<String>... pages) {
        var kids = new StringBuilder();
        var objects = new StringBuilder();
        for (int at = 0; at < pages.length; at++) {
            var content = pages[at].stream()
                    .collect(Collectors.joining(") ' (", "BT /F 12 Tf 20 TL 70 760 Td (", ") ' ET"));
            kids.append(1 + at).append("0 0 R ");
            objects.append(
                    """
                            %1$d0 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Resources<</Font<</F 3 0 R>>>>/Contents %1$d1 0 R>> endobj
                            %1$d1 0 obj <</Length %2$d>> stream
                            %3$s
                            endstream endobj
                            """
                            .formatted(1 + at, content.length(), content));
        }
        return """
                %%PDF-1.4
                1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
                2 0 obj <</Type/Pages/Kids[%s]/Count %d>> endobj
                3 0 obj <</Type/Font/Subtype/Type1/BaseFont/Helvetica>> endobj
                %strailer <</Root 1 0 R>>
                %%%%EOF
                """.formatted(kids, pages.length, objects);
    }
}
