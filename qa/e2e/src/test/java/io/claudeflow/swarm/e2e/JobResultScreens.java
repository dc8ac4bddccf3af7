package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;

/**
 * A person takes the results of jobs out of the console. {@link JobListsIT} runs these scenarios on its swarm.
 *
 * @param terminal is in the folder, and has the function {@code job}, which runs a command of {@code swarm} on that swarm
 * @param origin the address of the console, to which the browser has signed in
 */
record JobResultScreens(Terminal terminal, ScriptedProvider provider, Browser browser, String origin, Path folder) {
    private static final String EDITS = "echo 42 > price; seq 60000 > long; printf 'a\\r\\nc\\r\\n' > crlf; "
            + "printf 'Zo\\353 pays' > latin; printf '\\0\\377' > binary; printf end > unended";

    private String open(String command) {
        var task = terminal.value("job " + command + " 2>&1 | sed -n 's/^task: //p'");
        browser.open(origin + "/#/tasks/" + task);
        return task;
    }

    private Path download(String button, String name) {
        browser.downloadInto(folder);
        browser.click(button);
        return Awaitility.await(name).until(() -> folder.resolve(name), Files::exists);
    }

    private void picture(String name) throws IOException {
        for (int width : List.of(390, 1400)) {
            browser.width(width);
            Files.write(Path.of("target/console-jobs", name + "-" + width + ".png"), browser.screenshot());
            assertTrue(browser.value("document.documentElement.scrollWidth <= innerWidth").asBoolean(), name);
        }
    }

    void gitAppliesADownloadedAndACopiedPatch() throws IOException {
        provider.model = turn -> turn.outputs().isEmpty() ? ScriptedProvider.shell(EDITS) : "SAY It is 42.";
        terminal.ok("""
                git init -q repo; mkdir repo/sub; cd repo/sub
                echo 41 > price; printf 'a\\r\\nb\\r\\n' > crlf; printf 'Zo\\353\\n' > latin; git add .
                cp -r . ../../expected; cd ../../expected
                """ + EDITS);
        var task = new JobResultScreens(terminal.in("repo/sub"), provider, browser, origin, folder)
                .open("fix 'grep 42 price' --candidates 1");
        browser.shows("swarm task diff " + task + " --kubeconfig \\S+ -n \\S+ \\| git apply");
        picture("patch");
        var downloaded = download("Download the patch", task + ".patch");
        browser.click("Copy the patch");
        browser.shows("The patch is copied");
        var copied = Files.writeString(folder.resolve("copied.patch"), browser.clipboard());

        assertTrue(Files.size(downloaded) > 200 << 10);
        for (var patch : List.of(downloaded, copied)) {
            terminal.ok("cd repo/sub; git apply %s; diff -r . ../../expected; git apply -R %<s".formatted(patch));
        }
    }

    void aStoppedTableIsDownloadedAndOnlyItsMissingRowIsPaidFor() throws IOException {
        var released = new CompletableFuture<String>();
        provider.model = turn -> turn.prompt().contains("Slow") ? released.join() : "SAY {\"payer\": \"Quick\"}";
        int before = provider.served.size();
        var task = terminal.value("""
                mkdir bills; echo 'Quick pays.' > bills/a.txt; echo 'Slow pays.' > bills/b.txt; touch bills.log
                job extract bills --fields payer >bills.log 2>&1 &
                until grep -o -m 1 'extract-[a-z0-9]*' bills.log; do kill -0 $!; sleep 1; done""");
        browser.open(origin + "/#/tasks/" + task);
        browser.shows("1 of 2 files completed");
        assertFalse(browser.text().contains("have ended"), "the table's count is the only one");
        Awaitility.await().until(() -> provider.served.size() == before + 2);
        browser.click("Cancel");
        browser.confirm();
        browser.shows("This table was stopped before its end", "Quick", "it was stopped on request");
        released.complete("SAY {\"payer\": \"Slow\"}");
        assertTrue(Files.readString(download("CSV", task + ".csv")).contains("a.txt,Completed,Quick"));
        assertEquals("at least $0.42", browser.value("import('/usage.js').then(usage => usage.costText("
                + "{models: [{cost: 0.42, costBasis: {currency: 'USD'}}, {calls: 9}]}))").asText());

        browser.click("Run again");
        browser.shows("without an answer This costs about \\$0.00", "Run all 2 files This costs about \\$0.01");
        picture("run-again");
        browser.click("Run the 1 file without an answer");
        browser.shows(task + " Completed", "2 files, 0 to check");
        browser.click("Run again");
        browser.shows("nothing has to run again");
        browser.click("Run nothing");
        assertEquals(before + 3, provider.served.size());
    }

    /** The folder {@code invoices} has been read by an earlier job, which has one value to check. */
    void aCorrectionChangesTheCountOfEveryTableWithThatDocument() {
        var task = open("extract invoices --fields payer");
        browser.shows("2 files, 1 to check");
        terminal.ok("job task correct " + task + " --item invoices/b.txt payer=Ann");
        terminal.stdout("job task list | grep " + task).says("2 documents; ");

        browser.open(origin + "/#/tasks?q=/invoices");
        browser.shows("All 2 ", "(2 documents (no calls|\\$).*){2}");
    }

    /** The table has two parts of one row each. */
    void aTableOfPartsIsShownAndDownloadedWhole(String table) throws IOException {
        browser.open(origin + "/#/tasks/" + table + "-1");
        browser.shows("1 of 2 rows completed, 1 failed", "fine .* illegible", "Cost of all parts");
        picture("parts");
        browser.click("illegible");
        browser.shows("Conversation of row 2 .*I cannot read it");
        assertEquals(List.of("fine", "illegible"), Files.readAllLines(download("CSV", table + "-1.csv"))
                .stream()
                .skip(1)
                .map(line -> line.split(",", -1)[0])
                .toList());

        terminal.ok("job delete swarmtask " + table + "-2");
        browser.shows("the rows of the other parts are missing");
        download("Excel", table + "-1.xlsx");
        browser.shows("The downloaded file is not complete. Only 1 of the table's 2 parts");
    }
}
