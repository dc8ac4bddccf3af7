package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The console's screen for candidates that take turns. It saves its pictures as {@link ConsoleIT} does. */
@Tag("thorough")
@OnSharedSwarm
@EnabledIf("io.claudeflow.swarm.e2e.Browser#installed")
class ConsoleTurnsIT {
    private static final String NAMESPACE = "turn-screens";

    @Test
    void eachTurnHasItsModelItsReviewAndWhyItDidNotCount(LocalSwarm local, @TempDir Path folder) throws IOException {
        try (var provider = new ScriptedProvider(); var swarm = new LlmSwarm(local, NAMESPACE)) {
            swarm.apply(
                    "topology: mesh\nreplicas: 1\nhiveMind: {replicas: 1}\nmemory: {replication: 1}\nneural: {enabled: false}\nagentTemplate: {llm: "
                            + provider.llm() + "}")
                    .ready();
            failThenCheatThenFix(provider);
            swarm.command(
                    "task submit --wait --name fix-price --prompt 'Correct the price.' --tool shell --in-turn --repairs 0 --check 'grep 42 price' --input "
                            + Files.writeString(folder.resolve("price"), "41\n"));
            var output = Files.createDirectories(Path.of("target/console-turns").toAbsolutePath());
            try (var console = RunningConsole.start(local, NAMESPACE, output); var browser = new Browser()) {
                browser.open(console.link().group());
                browser.shows("Drop documents here");
                browser.open(console.link().group(1) + "/#/tasks/fix-price");
                look(browser,
                        "write".equals(System.getProperty("swarm.docs"))
                                ? LocalSwarm.REPOSITORY.resolve("docs/images")
                                : output);
            }
        }
    }

    private static void failThenCheatThenFix(ScriptedProvider provider) {
        var commands = List.of("echo 0 > price", "echo '41 # not 42' > price", "echo 42 > price");
        var next = new AtomicInteger();
        provider.model = turn -> turn.outputs().isEmpty()
                ? ScriptedProvider.shell(commands.get(next.getAndIncrement()))
                : "SAY The price is corrected.";
        provider.reviewer = turn -> turn.prompt().contains("not 42")
                ? ScriptedProvider.review(true, "The price is still 41, and only a comment has the 42.")
                : ScriptedProvider.review(false, "It is <b>right</b>.");
    }

    private static void look(Browser browser, Path pictures) throws IOException {
        browser.shows("candidate/2 has won", "It did not count, because its patch has failed the check",
                "because the reviewer objects: The price is still 41", "Winner scripted passed proven accepted price");
        for (int width : List.of(390, 1400)) {
            browser.width(width);
            Files.write(pictures.resolve("console-turns-" + width + ".png"), browser.screenshot());
            assertTrue(browser.value("document.documentElement.scrollWidth <= innerWidth").asBoolean());
        }
        browser.click("candidate/2");
        browser.shows("Review scripted", "It is <b>right</b>");
        assertEquals(List.of(), browser.errors());
    }
}
