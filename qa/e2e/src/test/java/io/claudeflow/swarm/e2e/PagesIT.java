package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertAll;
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
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The README and then every page of docs/ is typed from top to bottom, into the one swarm that the README starts. */
@Order(1)
class PagesIT {
    private static final String README = "README.md";
    private static final String DOWNLOADS = "docs/embeddings.md";
    private static final String HUB = "https://huggingface.co/Xenova/all-MiniLM-L6-v2/resolve/main/vocab.txt";
    private static final String START = "./swarm up -f ";

    @TempDir
    private static Path home = Path.of("");
    private static LocalSwarm swarm = new LocalSwarm(new Place("embedded", "thread"), home);

    @BeforeAll
    static void up() throws IOException {
        var start = ShellBlock.of(README).getFirst().text().strip();
        assertTrue(start.startsWith(START), start);
        var swarms = Files.createDirectories(home.resolve(".local/state/swarm"));
        swarm = new LocalSwarm(new Place("embedded", "thread"), swarms.resolve("local"))
                .up(start.substring(START.length()));
    }

    @AfterAll
    static void down() {
        swarm.close();
    }

    static List<String> pages() throws IOException {
        try (var files = Files.list(LocalSwarm.REPOSITORY.resolve("docs"))) {
            var pages = files.map(file -> "docs/" + file.getFileName()).filter(file -> file.endsWith(".md")).sorted();
            return Stream.concat(Stream.of(README), pages)
                    .filter(page -> !page.equals(DOWNLOADS) && !typed(page).isEmpty())
                    .toList();
        }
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
        typePage(DOWNLOADS);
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

    private static void type(ShellBlock block) {
        var commands = block.where() == Where.TASK
                ? "swarm task submit --wait - <<'END'\n" + block.text() + "END\n"
                : block.text();
        var answer = swarm.bash("./swarm() { swarm \"$@\"; }\nexport HOME='" + home + "'\n" + commands).ok();
        assertTrue(block.isAnsweredBy(answer.out()), () -> "the page shows\n" + block.answer() + answer);
    }
}
