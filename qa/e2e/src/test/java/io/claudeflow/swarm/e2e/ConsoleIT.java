package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * A person answers each question of docs/guides/console.md in a browser. Every screen is also saved as a picture in target/console, and with
 * {@code -Dswarm.docs=write} in docs/images. The tests are ordered so that the last pictures show a swarm that has been working.
 */
@Tag("thorough")
@OnSharedSwarm
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
class ConsoleIT {
    private static final String NAMESPACE = "research";
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    private final ScriptedProvider provider = new ScriptedProvider();
    private final Browser browser = new Browser();
    private final LlmSwarm swarm;
    private final RunningConsole console;

    ConsoleIT(LocalSwarm local) throws IOException {
        swarm = new LlmSwarm(local, NAMESPACE);
        local.kubectl("create", "namespace", NAMESPACE).ok();
        swarm.create(
                """
                        {apiVersion: v1, kind: Secret, metadata: {name: llm-key}, stringData: {apiKey: %s}}
                        ---
                        apiVersion: swarm.claudeflow.io/v1alpha1
                        kind: SwarmCluster
                        metadata: {name: papers}
                        spec:
                          topology: hierarchical
                          hiveMind: {enabled: true, backupEnabled: true}
                          memory: {replication: 1, persistence: true}
                          autoscaling: {enabled: true, minAgents: 4, maxAgents: 8, metrics: [{type: custom, name: task_queue_depth, target: "2"}]}
                          agentTemplate: {llm: %s}
                        """
                        .formatted(ScriptedProvider.KEY, provider.llm()));
        console = RunningConsole.start(local, NAMESPACE,
                Files.createDirectories(Path.of("target/console").toAbsolutePath()));
    }

    @BeforeAll
    void signIn() {
        browser.open(console.link().group());
        browser.click("Swarm");
        browser.shows("papers is all right");
    }

    @AfterEach
    void thePageHasNoErrorAndAsksNoOtherHost() {
        assertEquals(List.of(), browser.errors());
        assertEquals(console.link().group(1),
                browser.value(
                        "[...new Set(performance.getEntriesByType('resource').map(one => new URL(one.name).origin))].join()")
                        .asText());
    }

    @AfterAll
    void end() {
        browser.close();
        console.close();
        swarm.close();
        provider.close();
    }

    private void go(String place) {
        browser.open(console.link().group(1) + "/#/" + place);
    }

    private void curl(String service, String request, String body) {
        swarm.swarm()
                .bash("curl -sSf -H \"Authorization: Bearer $(swarm token -n %s)\" $(swarm endpoint %s -n %1$s)%s -d @- <<'END'\n%s\nEND"
                        .formatted(NAMESPACE, service, request, body))
                .ok();
    }

    private void picture(String name) throws IOException {
        var folder = "write".equals(System.getProperty("swarm.docs"))
                ? LocalSwarm.REPOSITORY.resolve("docs/images")
                : console.log().getParent();
        Awaitility.await()
                .until(() -> browser.value("!document.querySelector('.notice, time-chart:empty')").asBoolean());
        Files.write(Files.createDirectories(folder).resolve("console-" + name + ".png"), browser.screenshot());
    }

    @Test
    @Order(1)
    void whyDoesMyTaskNotStart() {
        swarm.create(LlmSwarm.task("train-on-gpu", "requiredCapabilities: [gpu]", "./train"));
        go("tasks?phase=Pending");
        browser.click("train-on-gpu");
        browser.shows("train-on-gpu Pending Cancel .*gpu.* Script");
        browser.click("Cancel");
        browser.confirm();
        browser.shows("train-on-gpu Cancelled");
    }

    @Test
    @Order(2)
    void whatWentWrong(@TempDir Path folder) throws IOException {
        swarm.create(LlmSwarm.task("import-papers",
                "retries: {limit: 2, backoff: 1s}, parameters: {folder: '" + folder + "'}",
                "cd \"$SWARM_PARAM_FOLDER\"\necho 'Reading the index'\nsleep 1\nwc -l papers.csv || exit 3"));
        go("tasks/import-papers");
        browser.shows("import-papers Failed", "Exit code 3", "Trace [0-9a-f]{32}",
                "Attempt #3 \\S+ ended with exit code 3",
                "#3] Reading the index \\[\\S+#3] wc: papers.csv: No such file");
        assertEquals(3, browser.value("document.querySelectorAll('.lane rect').length").asInt());
        picture("task");
        Files.writeString(folder.resolve("papers.csv"), "one\ntwo\n");
        browser.click("Retry");
        browser.shows("import-papers Completed", "Result Reading the index 2 papers.csv");
    }

    @Test
    @Order(2)
    void aGraphLeadsToEachRun() throws IOException {
        swarm.create(LlmSwarm.task("index",
                """
                        parameters: {year: '2030'}, artifacts: [index.txt], subtasks: [{name: list, task: seq 110}, {name: glossary, task: echo terms},
                          {name: read, itemsFrom: list, task: 'echo "reading paper $ITEM" >&2; echo $((ITEM * 3)) pages'}, {name: check, dependsOn: [list], when: 'false', task: ':'}]""",
                "echo done | tee index.txt"));
        go("tasks/index");
        browser.shows("index Completed", "year 2030", "Ended \\w+ \\d+, 20");
        browser.value("location.hash = document.querySelectorAll('.flow a')[2].getAttribute('href')");
        browser.shows("Show the whole task");
        browser.click("Next");
        browser.click("read/103");
        browser.shows("reading paper 103", "Result of read/103 309 pages", "reading paper \\$ITEM");
        browser.value("scrollTo(0, 0)");
        picture("graph");
        var requests = "performance.getEntriesByType('resource').length + (performance.clearResourceTimings() ?? 0)";
        Awaitility.await("no more requests")
                .during(Duration.ofSeconds(3))
                .until(() -> browser.value(requests).asInt() == 0);
        browser.click("Download artifacts");
        browser.shows("The artifacts are downloaded");
        browser.click("Delete");
        browser.confirm();
        browser.shows("It has been deleted", "New task");
    }

    @Test
    @Order(2)
    void aScheduleIsRunPausedAndCancelled() throws IOException {
        swarm.create(
                LlmSwarm.task("digest", "schedule: {cron: '0 9 1 1 SUN-THU', timeZone: Europe/Berlin}", "echo sent"));
        go("tasks/digest");
        browser.shows("digest Scheduled", "Next run Jan", "no runs");
        browser.click("Run now");
        browser.shows("digest-\\w+ Completed");
        picture("schedule");
        browser.click("Pause");
        browser.shows("digest Suspended Resume");
        swarm.command("task cancel digest");
        browser.shows("digest Cancelled", "starts no more runs");
    }

    @Test
    @Order(3)
    void whatDidTheModelSayAndDo() throws IOException {
        provider.model = turn -> switch (turn.outputs().size()) {
            case 0 -> ScriptedProvider.call("shell", Map.of("command", "rm -r drafts"));
            case 1 ->
                ScriptedProvider.call("shell", Map.of("command", "mkdir archive && echo 'The archive is ready.'"));
            default -> "SAY I kept the drafts. LAST";
        };
        swarm.create(LlmSwarm.task("tidy-up", "executor: llm, tools: [shell], approve: [shell]",
                "Tidy up the folder of drafts."));
        go("overview");
        browser.shows("1 task waits for your approval");
        browser.click("tidy-up");
        browser.shows("wants to call shell. rm -r drafts");
        browser.type("[name=reason]", "Keep the drafts.");
        browser.click("Reject");
        browser.shows("wants to call shell. mkdir archive", "Keep the drafts");
        picture("approval");
        browser.click("Approve");
        browser.shows("tidy-up Completed", "3 calls, 300 input and 30 output tokens",
                "shell returned The archive is ready", "model I kept");
    }

    @Test
    @Order(4)
    void whyWasItDecidedSo() throws IOException {
        var id = swarm.command(
                "decision propose 'Publish the summary?' --set deadline=10m --set close=deadline --set voters.max=3")
                .strip();
        browser.click("Decisions");
        browser.click("Publish the summary?");
        var ballots = List.of("for:All numbers match the paper.", "against:The second study is missing.",
                "for:It is clear and short.");
        for (int cast = 0; cast < ballots.size(); cast++) {
            browser.shows(cast + " of 3 agents have voted");
            browser.value(
                    "(form => [form.choice.value, form.reason.value] = [ ...'"
                            + ballots.get(cast) + "'.split(':')])(document.forms[0])");
            browser.click("Vote");
        }
        browser.shows("So it is Approved", "against The second study is missing", "no ballot is missing or changed");
        assertTrue(swarm.command("decision recount " + id).contains("against: 1"));
        picture("decision");
    }

    @Test
    @Order(5)
    void whatDoTheyKnow() throws IOException {
        go("memory?namespace=team");
        browser.shows("no such entry in team");
        var finding = swarm.command("knowledge add 'The index lists each preprint twice; compare the DOI.'").strip();
        swarm.command("knowledge add 'Scanned papers need OCR before their words are counted.'");
        swarm.command("knowledge confirm " + finding);
        curl("memory", "/v1/memory/team/plan -X PUT -H 'Swarm-Encryption: true'", "the third palm");
        swarm.command("memory put team/reading-list 'Raft, Paxos'");
        browser.shows("compare the DOI.* confirmed", "counted. claim", "plan .* reading-list");
        assertFalse(browser.text().contains("third palm"));
        picture("memory");
        browser.click("Decrypt (is logged)");
        browser.shows("the third palm");
    }

    @Test
    @Order(6)
    void whoDoesWhatAndWhySoManyAgents() throws IOException {
        swarm.create(IntStream.range(0, 170)
                .mapToObj(number -> LlmSwarm.task(
                        List.of("summarize", "extract-tables", "check-citations").get(number % 3) + "-" + number,
                        "retries: {limit: 0}",
                        "sleep " + (2 + number % 5)
                                + (number % 29 == 10 ? "; echo 'the PDF has no text' >&2; exit 2" : "")))
                .collect(Collectors.joining()));
        browser.click("Scaling");
        browser.shows("wants 8 agents", "maxAgents allows no more", "task_queue_depth");
        browser.click("Overview");
        browser.shows("papers is all right", "3 replicas leader: hivemind-", "8 of 8", "Queue [1-9]", "Failed [4-9]",
                "exit code 2");
        picture("overview");
        browser.click("Agents");
        browser.shows("8 agents, hierarchical topology", "-\\d (summarize|extract-tables|check-citations)-\\d");
        assertTrue(browser.value(
                "document.querySelectorAll('.topology .lit').length * document.querySelectorAll('.lane rect.good').length")
                .asInt() > 0);
        browser.scheme("dark");
        picture("agents");
        browser.scheme("light");
        browser.click("Scaling");
        browser.shows("Steps that wait to start");
        picture("scaling");
    }

    @Test
    @Order(7)
    void wouldItSurviveALoss() throws IOException {
        var backup = swarm.command("backup create").strip();
        browser.click("Hive-mind");
        browser.shows("survives the loss of 1 replica", "Leader has caught up", "\\dGi Bound", backup);
        picture("hivemind");
    }

    @Test
    @Order(8)
    void textOfUsersStaysText() {
        curl("hivemind", "/v1/tasks",
                JsonNodeFactory.instance.objectNode()
                        .put("name", MARKUP)
                        .put("task", "echo '" + MARKUP + "'")
                        .toString());
        go("tasks?q=onerror");
        browser.click(MARKUP);
        browser.shows(Pattern.quote(MARKUP + " Completed"), Pattern.quote("Result " + MARKUP));
        assertEquals(0, browser.value("document.querySelectorAll('main img').length").asInt());
    }

    @Test
    @Order(9)
    void aTaskIsSubmittedWithTheKeyboardAlone() {
        go("submit");
        browser.shows("Script for bash");
        browser.press(Browser.TAB + "echo '" + MARKUP + "'" + Browser.TAB + "typed" + Browser.ENTER);
        browser.shows("typed Completed", Pattern.quote("#1] " + MARKUP));
        assertEquals(0, browser.value("document.querySelectorAll('main img').length").asInt());
    }

    @Test
    @Order(10)
    void theChangesOfATaskAndTheirCostAreShown(@TempDir Path folder) throws IOException {
        provider.model = turn -> turn.outputs().isEmpty()
                ? ScriptedProvider.call("write_file", Map.of("path", "title.txt", "text", "The shop\n"))
                : "SAY Corrected.";
        swarm.command("task submit --wait --name spelling --prompt 'Correct the title.' --input "
                + Files.writeString(folder.resolve("title.txt"), "Teh shop\n"));
        go("tasks/spelling");
        browser.shows("-Teh shop \\+The shop");
        picture("changes");
        go("usage");
        browser.shows("scripted", "spelling");
        picture("usage");
    }

    @Test
    @Order(10)
    void whoHasWon(@TempDir Path folder) throws IOException {
        var next = new AtomicInteger();
        provider.model = turn -> turn.outputs().isEmpty()
                ? ScriptedProvider.shell(List.of("echo 0 > price", "cat price\necho 42 > price", "touch price.bak")
                        .get(next.getAndIncrement()))
                : "SAY The price is corrected.";
        swarm.command(
                "task submit --name fix-price --prompt 'Correct the price.' --tool shell --candidates 3 --check 'grep 42 prize' --input "
                        + Files.writeString(folder.resolve("price"), "41\n"));
        go("tasks/fix-price");
        browser.shows("fix-price Failed", "Retry with another check");
        browser.value(
                "(check => [check.closest('details').open, check.value] = [true, 'grep 42 price'])(document.querySelector('[name=check]'))");
        browser.click("Check again");
        // Each model was called twice for its patch, and once more with the output of the wrong check.
        browser.shows("has won, because it is the only candidate that passed the check",
                "Winner scripted passed proven price 330",
                "failed price.bak");
        browser.click(browser.value("document.querySelector('.candidates a').text").asText());
        browser.shows("-41 \\+42", "cat price echo 42 > price");
        for (int width : List.of(390, 1400)) {
            browser.width(width);
            picture("candidates-" + width);
            assertTrue(browser.value(
                    "(scrollTo(0, 0), document.querySelector('.candidates .good').getBoundingClientRect().bottom < 600 && document.documentElement.scrollWidth <= innerWidth)")
                    .asBoolean());

        }
        browser.width(1280);
    }

    @Test
    @Order(10)
    void aPromptIsSubmittedAndContinuedAndItsAnswerStaysText() {
        provider.model = turn -> "SAY " + MARKUP + turn.request().path("messages").size();
        go("tasks");
        browser.click("New prompt");
        browser.type("[name=script]", "Hello.");
        browser.click("Submit");
        browser.type("[name=message]", "Once more.");
        browser.click("Continue");
        browser.shows("-2 Completed", "Hello.* Once more. model " + Pattern.quote(MARKUP));
        assertEquals(0, browser.value("document.querySelectorAll('main img').length").asInt());
    }

    @Test
    @Order(11)
    void itemsThatWaitCountInTheQueue() {
        swarm.create(LlmSwarm.task("wide",
                "priority: critical, subtasks: [{name: list, task: seq 900}, {name: each, itemsFrom: list, task: sleep 300}]",
                "true"));
        go("overview");
        browser.shows("Queue ([89]\\d\\d|1,\\d+) steps");
        swarm.command("task cancel wide");
    }
}
