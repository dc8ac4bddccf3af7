package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionJavaScript;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The documents of a table in the console, among them files whose names and contents have scripts. */
@Tag("thorough")
@OnSharedSwarm
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleDocumentsIT {
    private static final String NAMESPACE = "console-documents";
    private static final String SCRIPT = "document.title=`ran`";
    private static final String MARKUP = "<img src=x onerror=" + SCRIPT + ">";
    private static final String PDF = "in/\"><img src=x onerror=" + SCRIPT + ">; ü.pdf";

    private final LocalSwarm local;
    private final Path folder;
    private final ScriptedProvider provider = new ScriptedProvider();
    private final LlmSwarm swarm;
    private final String task;
    private final SignedInConsole console;
    private final Terminal terminal;

    ConsoleDocumentsIT(LocalSwarm local, @TempDir Path folder) throws IOException {
        this.local = local;
        this.folder = folder;
        writeDocuments();
        swarm = new LlmSwarm(local, NAMESPACE);
        start(swarm, provider);
        task = extract(swarm, new Terminal(local::bash).in(folder.toString()));
        console = SignedInConsole.start(local, local.kubeconfig(), NAMESPACE, folder);
        terminal = console.terminal().with("table=tasks/" + task + " pdf='" + PDF + "'");
    }

    private void writeDocuments() throws IOException {
        var in = Files.createDirectory(folder.resolve("in"));
        new DrawnDocument("Birch Bakery", MARKUP, "Total||47.60").writePdf(folder.resolve("plain.pdf"));
        try (var pdf = Loader.loadPDF(folder.resolve("plain.pdf").toFile())) {
            pdf.getDocumentCatalog().setOpenAction(new PDActionJavaScript("app.alert('ran')"));
            pdf.save(folder.resolve(PDF).toFile());
        }
        Files.writeString(in.resolve("page.html"), "<!doctype html><script>" + SCRIPT + "</script>" + MARKUP
                + "<p>Birch Bakery " + MARKUP.replace("<", "&lt;") + "<p>Total 47.60");
        Files.writeString(in.resolve("drawing.svg"), "<svg xmlns='http://www.w3.org/2000/svg' onload='" + SCRIPT
                + "'><script>" + SCRIPT + "</script><text>Birch Bakery 47.60</text></svg>");
        Files.writeString(in.resolve("false.jpg"), "<html><script>" + SCRIPT + "</script></html>");
        new DrawnDocument("Birch Bakery", "Total||47.60").writePhoto(in.resolve("photo.jpg"), 0);
        Files.writeString(in.resolve("photo.jpg"), "<script>" + SCRIPT + "</script>", StandardOpenOption.APPEND);
    }

    static void start(LlmSwarm swarm, ScriptedProvider provider) {
        swarm.apply("topology: mesh\nreplicas: 1\nhiveMind: {replicas: 1}\nmemory: {replication: 1}\n"
                + "neural: {enabled: false}\nagentTemplate: {llm: " + provider.llm() + "}").ready();
        provider.model = _ -> "SAY {\"seller\": \"Birch Bakery\", \"total\": 47.6}";
    }

    /** Runs a job on the terminal's folder {@code in}, and returns the name of the task. */
    static String extract(LlmSwarm swarm, Terminal terminal) {
        return terminal.run("swarm extract in --fields 'seller, total:number' -n " + swarm.namespace())
                .says("task: extract-")
                .content()
                .replaceFirst("(?s).*task: (extract-\\w+).*", "$1");
    }

    @AfterAll
    void stop() {
        console.close();
        swarm.close();
        provider.close();
    }

    @Test
    void aPdfIsAPictureWithABoxAroundEachValue() throws IOException {
        assertEquals("pages 1", terminal.value("api \"$(of $table '' \"$pdf\")\" | jq -j '.state, \" \", .pages'"));
        terminal.ok("api \"$(of $table /picture \"$pdf\")&page=1\" -fo page.jpg");
        assertNotNull(ImageIO.read(folder.resolve("page.jpg").toFile()));

        var page = terminal.stdout("api \"$(of $table /words \"$pdf\")&page=1\"").json();

        assertEquals(List.of(page.path("values").path("/total")),
                page.path("words")
                        .valueStream()
                        .filter(word -> word.path("text").asText().equals("47.60"))
                        .map(word -> word.path("box"))
                        .toList());
        assertTrue(page.path("values").has("/seller"), page::toString);
        assertEquals("404 400 404 400", terminal.value("""
                status "$(of $table /picture "$pdf")&page=2"; status "$(of $table /picture "$pdf")&page=x"
                status "$(of $table /original ../console.log)"; status "$(of $table '' "$pdf")&file=../x"
                """));
    }

    @Test
    void aPhotoIsShownAlthoughTheSwarmCannotReadIt() {
        assertEquals("200", terminal.value("status \"$(of $table /picture in/photo.jpg)&page=1\""));
        terminal.ok("api \"$(of $table /words in/photo.jpg)&page=1\" -f").says("could not be read");
    }

    @Test
    void noAnswerIsAFileThatABrowserWouldRunAndNoHeaderHasItsName() {
        terminal.ok("""
                for item in in/*; do for part in '' /picture /words /original; do
                  api "$(of $table "$part" "$item")&page=1" -D headers -o body
                  grep -qi '^x-content-type-options: nosniff' headers
                  grep -qi "^content-security-policy: default-src 'none'" headers
                  if grep -E 'onerror|\\.(pdf|html|svg|jpg)' headers; then exit 1; fi
                  case $part in
                    /original) grep -qi '^content-type: application/octet-stream' headers
                      grep -qi '^content-disposition: attachment' headers; cmp body "$item" ;;
                    *) grep -qiE '^content-type: (image/jpeg|application/(problem\\+)?json)' headers ;;
                  esac
                  if grep -qi '^content-type: image' headers && grep -aE 'script|onerror|alert' body; then exit 1; fi
                done; done
                """);
        terminal.ok("api \"$(of $table '' in/drawing.svg)\" | jq -r .text").says("<script>");
        terminal.ok("api \"$(of $table '' in/false.jpg)\"").says("cannot be shown: in/false.jpg is damaged");
    }

    @Test
    @EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
    void noNameAndNoContentRunsInThePage() throws IOException {
        try (var browser = new Browser()) {
            browser.open(console.console().link().group());
            Awaitility.await().until(() -> browser.value("localStorage.length").asInt() > 0);
            var page = console.console().link().group(1) + "/#/";
            browser.open(page + "tasks/" + task);
            browser.shows(Pattern.quote(PDF));
            assertNothingRan(browser);
            var contents = Map.of(PDF, "", "in/photo.jpg", "", "in/page.html", MARKUP, "in/drawing.svg", "<script>");
            contents.forEach((item, text) -> {
                browser.open(page + "review/" + task + "?kind=tasks&item="
                        + URLEncoder.encode(item, StandardCharsets.UTF_8));
                browser.shows(Pattern.quote(item) + ".*Original.*" + Pattern.quote(text));
                Awaitility.await(item)
                        .until(() -> !browser.value("document.querySelector('.paper img, .paper pre') === null")
                                .asBoolean());
                assertNothingRan(browser);
            });
        }
    }

    private static void assertNothingRan(Browser browser) {
        assertNotEquals("ran", browser.value("document.title").asText());
        // The content security policy would stop a script, so the markup itself must be absent too.
        assertEquals(0,
                browser.value(
                        "document.querySelectorAll('[onerror], [onload], body script, iframe, embed, object').length")
                        .asInt());
        assertEquals(List.of(), browser.errors());
    }

    @Test
    void anotherSiteCanNeitherReadADocumentNorStartAJob() {
        var jobs = "kubectl get swarmtasks -o name -n " + NAMESPACE + "; api tables | jq -c '[.tables[].id]'";
        var before = terminal.value(jobs);

        var refusals = terminal.stdout("""
                try() {
                  auth='Authorization: Bearer guess' status "$@"; auth='Accept: */*' status "$@"
                  status "$@" -H 'Origin: http://example.com'; status "$@" -H 'Origin: null'
                  status "$@" -H 'Origin: http://127.0.0.1:1'; status "$@" -H 'Host: example.com'; echo
                }
                for part in '' /picture /words /original; do try "$(of $table "$part" "$pdf")&page=1"; done
                try "$(of $table '' in/page.html)" -T in/page.html
                try tasks -d '{"script": "true"}'
                try tables -d '{"name": "n", "fields": "total"}'
                try 'tables/any/documents?path=a.html' -T in/page.html
                try tables/any/sample -d '{}'
                try tables/any/run -d '{}'
                """).lines();

        assertEquals(Collections.nCopies(10, "401 401 403 403 403 403 "), refusals);
        assertEquals(before, terminal.value(jobs));
    }

    @Test
    void aDocumentThatIsGoneIsTakenAgainAndOutlivesTheConsole() {
        var shell = terminal.in("later");
        shell.ok("mkdir in; echo 'Birch Bakery, 47.60 in May' > in/may.txt");
        var document = "document=$(of tasks/" + extract(swarm, shell) + " '' in/may.txt)\n";
        shell.ok(document + "api $document").says("47.60 in May");

        shell.ok(
                """
                        upload=$(kubectl get swarmtasks -n %1$s --sort-by .metadata.creationTimestamp -o jsonpath='{.items[-1].spec.inputs[0].upload}')
                        swarm memory delete -n %1$s $(swarm memory list -n %1$s swarm.artifacts/parts/$upload | grep -o 'parts/\\S*' | sed 's|^|swarm.artifacts/|')
                        """
                        .formatted(NAMESPACE));

        shell.ok(document + "api $document").says("This document is no longer stored. Add the file in/may.txt again");
        shell.ok(document + "api $document -T ../plain.pdf").says("not the one that the row was read from");
        shell.ok(document + "api $document -T in/may.txt").says("47.60 in May");
        try (var restarted = SignedInConsole.start(local, local.kubeconfig(), NAMESPACE, folder)) {
            restarted.terminal().ok(document + "api $document").says("47.60 in May");
        }
    }

    @Test
    void aSavedTableShowsItsDroppedDocuments() {
        var saved = terminal.with("table=tables/" + terminal
                .value("api tables -d '{\"name\": \"May\", \"fields\": \"seller, total:number\"}' | jq -r .id"));
        saved.ok("""
                api "$table/documents?path=a.pdf" -fT "$pdf"; api $table/run -fd '{}'
                until api $table | jq -e '.state != "running"'; do sleep 0.5; done
                api "$(of $table /original a.pdf)" | cmp - "$pdf"
                api "$(of $table /words a.pdf)&page=1" | jq -e '.values["/total"]'
                api $table -fX DELETE
                """);
        assertEquals("404", saved.value("status \"$(of $table /picture a.pdf)&page=1\""));
    }
}
