package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scans, attachments and zip files of docs/reference/file-types.md. */
@Tag("thorough")
abstract class ScanScenarios {
    private static final int PAGES = 200;

    private final ScriptedProvider provider;
    private final Terminal terminal;

    ScanScenarios(ClientsSwarm clients) {
        provider = clients.provider;
        terminal = clients.terminal.in("scans")
                .with("""
                        submit() { swarm task submit --wait --wait-timeout 10m --retries 0 --isolate --prompt Go. "$@" || true; }
                        """);
    }

    @BeforeEach
    void writeFiles() {
        terminal.ok(
                "[ -e nested.zip ] || { pip install -q pillow; python \"$repository/qa/e2e/src/test/python/scans.py\" \"$repository/examples/invoices\" "
                        + PAGES + "; }");
    }

    private static List<String> pictures(ScriptedProvider.Turn turn) {
        return turn.request().findValuesAsText("url");
    }

    @Test
    void eachPageOfALongScanIsSentOnceWithinTheBudgetAndTheProvidersLimit() {
        var pages = new CopyOnWriteArrayList<Integer>();
        provider.model = turn -> {
            provider.served.clear();
            if (pictures(turn).size() > 12) {
                return "FAIL 400 At most 12 image(s) may be provided in one request.";
            }
            var named = Pattern.compile("attached picture of page (\\d+)")
                    .matcher(turn.prompt())
                    .results()
                    .map(page -> Integer.valueOf(page.group(1)))
                    .toList();
            assertEquals(named.size(), pictures(turn).size());
            pages.addAll(named);
            return "SAY Seen.";
        };
        terminal.ok("submit --name scan --input scan.pdf --each scan.pdf --tokens 300").says("budget of 300 tokens");
        assertTrue(pages.size() < PAGES / 4, pages::toString);
        terminal.ok("swarm task retry scan --tokens 999999 --wait").says("Seen.", "too long for one request");
        assertEquals(IntStream.rangeClosed(1, PAGES).boxed().toList(), pages);
    }

    @Test
    void aMailGivesAllItsInvoicesAndAZipBeyondALimitFailsOnlyItsRow() {
        provider.model = turn -> "SAY " + turn.prompt().lines().filter(line -> line.startsWith("# File: ")).count()
                + " files and "
                + pictures(turn).stream().filter(url -> url.startsWith("data:image/jpeg;base64,/9j/")).count()
                + " pictures";
        terminal.ok(
                "mkdir packed; cp *.zip *.eml *.webp packed; submit --input packed --each 'packed/*' --output packed.csv; cat packed.csv")
                .says("huge.zip unpacks to more than 1 GiB", "mail.eml,Completed," + PAGES + " files and 0 pictures",
                        "mixed.zip,Completed,2 files and 1 pictures", "more than 5 levels deep",
                        "page.webp,Completed,0 files and 1 pictures");
    }

    @Test
    void aModelWithoutPicturesFailsAScanAndWarnsOfOneBesideText() {
        provider.model = turn -> pictures(turn).isEmpty()
                ? "SAY Read."
                : "FAIL 400 this model does not support image input";
        terminal.ok("submit --input page.pdf --input mixed.zip --each '*' --output blind.csv; cat blind.csv")
                .says("mixed.zip,Completed,Read.", "has refused the pictures of page 1 of page.pdf", "page.pdf,Failed",
                        "the model has to take pictures");
    }
}
