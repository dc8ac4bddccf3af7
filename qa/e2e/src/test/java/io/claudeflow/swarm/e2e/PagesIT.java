package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.e2e.ShellBlock.Where;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The README and then every page of docs/ is typed from top to bottom, into the one swarm that the README starts. */
@Order(1)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PagesIT {
    private static final String README = "README.md";
    private static final List<String> DOWNLOADS = List.of("docs/reference/embeddings.md",
            "docs/reference/findings-and-lessons.md");
    /** Its 2,000 items take long, and the autoscaler adds agents that the other pages do not expect. */
    private static final String EVERYDAY = "docs/guides/everyday-tasks.md";

    private static final String HUB = "https://huggingface.co/Xenova/all-MiniLM-L6-v2/resolve/main/vocab.txt";
    private static final String START = "./swarm up -f ";

    @TempDir
    private static Path home = Path.of("");
    private static LocalSwarm swarm = new LocalSwarm(new Place("embedded", "thread"), home);

    @BeforeAll
    static void up() throws IOException {
        var start = ShellBlock.of(README)
                .stream()
                .filter(block -> block.heading().equals("Start"))
                .findFirst()
                .orElseThrow()
                .text()
                .strip();
        assertTrue(start.startsWith(START), start);
        var swarms = Files.createDirectories(home.resolve(".local/state/swarm"));
        swarm = new LocalSwarm(new Place("embedded", "thread"), swarms.resolve("local"))
                .up(start.substring(START.length()));
    }

    @AfterAll
    static void down() {
        swarm.close();
    }

    private static Stream<String> allPages() throws IOException {
        try (var files = Files.walk(LocalSwarm.REPOSITORY.resolve("docs"))) {
            var pages = files.map(file -> LocalSwarm.REPOSITORY.relativize(file).toString())
                    .filter(file -> file.endsWith(".md"))
                    .toList();
            return Stream.concat(Stream.of(README), pages.stream().sorted());
        }
    }

    static List<String> pages() throws IOException {
        return allPages().filter(page -> !DOWNLOADS.contains(page) && !page.equals(EVERYDAY) && !typed(page).isEmpty())
                .toList();
    }

    /** CONTRIBUTING.md names the test for each of these blocks. */
    @Test
    void onlyBlocksThatAnotherTestRunsAreLeftOut() throws IOException {
        var advice = "run the new block in WalkthroughsIT, and then list its page here";
        assertEquals(List.of("README", "console", "python", "python", "decisions"), pageOfEach(Where.UP).toList(),
                advice);
        assertEquals(
                List.of("README", "claude-code-and-codex", "documents-to-tables", "patches", "pull-requests",
                        "tutorial", "checks-and-proofs", "items", "project-dependencies", "tables", "value-sources"),
                pageOfEach(Where.GUIDE).distinct().toList(), advice);
    }

    private static Stream<String> pageOfEach(Where where) throws IOException {
        return allPages().flatMap(page -> ShellBlock.of(page)
                .stream()
                .filter(block -> block.where() == where)
                .map(_ -> page.replaceAll(".*/|\\.md", "")));
    }

    private static List<ShellBlock> typed(String page) {
        return ShellBlock.of(page)
                .stream()
                .filter(block -> block.where() == Where.TERMINAL || block.where() == Where.TASK)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void eachCommandAnswersAsThePageSays(String page) {
        typePage(page);
    }

    @Test
    @Tag("thorough")
    void soDoThoseThatDownloadAModel() {
        assumeTrue(swarm.bash("curl -sfIm 10 " + HUB).exit() == 0, "huggingface.co cannot be reached");
        DOWNLOADS.forEach(PagesIT::typePage);
    }

    @Test
    @Tag("thorough")
    @Order(Integer.MAX_VALUE)
    void soDoTheEverydayTasks() {
        typePage(EVERYDAY);
    }

    private static void typePage(String page) {
        long begun = System.nanoTime();
        assertAll(page, typed(page).stream().map(block -> () -> type(block)));
        System.out.println(page + ": " + Duration.ofNanos(System.nanoTime() - begun).toMillis() + " ms");
    }

    @Test
    void theModelsOfAnAgentComeAndGoWithIt() {
        var said = swarm
                .bash("""
                        kubectl wait --for=condition=NeuralReady swarmcluster/research-swarm
                        kubectl apply -f examples/ml-optimizer-agent.yaml -f examples/research-lead-agent.yaml
                        kubectl wait --for=condition=NeuralReady -f examples/ml-optimizer-agent.yaml -f examples/research-lead-agent.yaml
                        swarm model list
                        kubectl delete -f examples/ml-optimizer-agent.yaml -f examples/research-lead-agent.yaml
                        while swarm model show task-predictor >/dev/null; do sleep 1; done
                        """)
                .ok()
                .out();
        assertTrue(said.matches("(?s).*task-predictor +prediction +Ready +1 +ml-optimizer.*"), said);
    }

    @Tag("thorough")
    @Test
    void aVoteOfTheAgentsConfirmsAFinding() {
        var shown = swarm
                .bash("""
                        id=$(swarm knowledge add 'Tabs are better than spaces')
                        decision=$(swarm knowledge vote $id)
                        # The autoscaler adds agents, and those that are not among the voters are refused.
                        for agent in $(kubectl get swarmagents -o 'jsonpath={.items[*].metadata.name}'); do
                          swarm decision vote $decision for --agent $agent 2>&1 || true
                        done
                        swarm decision explain $decision
                        swarm knowledge show $id
                        """)
                .ok()
                .out();
        assertTrue(shown.contains("confirmed by vote"), shown);
    }

    /** {@code need_clients} of .ci/programs installs the official clients. */
    @Tag("thorough")
    @Test
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_CLIENTS", matches = ".+")
    void theOfficialBusClientsWork() {
        var said = swarm
                .bash("""
                        export SWARM_TOKEN=$(swarm token) AGENT_TOKEN=$(swarm token --agent research-swarm-coder-0)
                        url=$(swarm endpoint hivemind) memory=$(swarm endpoint memory)
                        run() { (cd "$SWARM_TEST_CLIENTS" && node --input-type=module - "${@:2}") <"$1"; }
                        run examples/clients/client.mjs "$url"
                        run qa/e2e/src/test/resources/every-address.mjs "$url" "$memory"

                        kubectl patch swarmcluster research-swarm --type merge -p '{"spec": {"network": {"tcpBridge": true}}}'
                        until [ "$(kubectl get pods -l component=hivemind -o yaml | grep -c 'name: HIVEMIND_TCP_BRIDGE')" = 3 ]; do
                          [ $SECONDS -lt 270 ] || { kubectl get pods; kubectl logs -l component=hivemind --prefix --tail=8; exit 1; }
                          sleep 1
                        done
                        kubectl wait --for=condition=Ready pods -l component=hivemind --timeout=2m
                        kubectl wait --for=condition=Ready swarmcluster/research-swarm --timeout=2m
                        host=$(swarm endpoint hivemind | sed 's|.*//||; s|:.*||')
                        curl -sSf --retry 30 -o /dev/null -H "Authorization: Bearer $SWARM_TOKEN" "http://$host:7443/v1/events?follow=false"
                        python3 examples/clients/client.py "$host"
                        swarm events --type task.completed
                        """)
                .ok()
                .out();
        for (var line : List.of("swarm.task.submitted from-javascript\n", "result: 42\n", "every address works\n",
                "swarm.task.submitted from-python\n", "task.completed        from-javascript")) {
            assertTrue(said.contains(line), () -> line + " is missing in\n" + said);
        }
        assertEquals(2, said.lines().filter("result: 42"::equals).count(), said);
    }

    private static void type(ShellBlock block) {
        var commands = block.where() == Where.TASK
                ? "swarm task submit --wait - <<'END'\n" + block.text() + "END\n"
                : block.text();
        var answer = swarm.bash("./swarm() { swarm \"$@\"; }\njava() { \"${java[0]}\" \"$@\"; }\nexport HOME='" + home
                + "'\n" + commands).ok();
        assertTrue(block.isAnsweredBy(answer.out()), () -> "the page shows\n" + block.answer() + answer);
    }
}
