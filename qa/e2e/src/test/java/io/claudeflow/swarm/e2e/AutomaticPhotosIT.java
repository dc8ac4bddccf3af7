package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Where the swarm that starts by itself gets its service and its models for text recognition: docs/reference/automatic-start.md. */
@Tag("thorough")
class AutomaticPhotosIT {
    private static final String PRELUDE = """
            java=("$@"); swarm() { "${java[@]}" "$@"; }
            extract() { swarm extract --fields total:number --model scripted --endpoint "$ENDPOINT" --key-env KEY "$@"; }
            """;

    private final ScriptedProvider provider = new ScriptedProvider();
    private final Path folder;
    private final Terminal terminal;

    AutomaticPhotosIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        terminal = new Terminal(script -> {
            var words = new ArrayList<>(List.of("bash", "-c", PRELUDE + script, "bash"));
            words.addAll(Launch.swarm());
            return new Command(words, Map.of("XDG_STATE_HOME", folder.toString(), "KUBECONFIG", "", "ENDPOINT",
                    provider.endpoint(), "KEY", ScriptedProvider.KEY), folder).run(Duration.ofMinutes(5), "");
        });
    }

    @BeforeEach
    void draw() throws IOException {
        provider.model = _ -> "SAY {\"total\": 47.6}";
        new DrawnDocument("Birch Bakery", "Receipt of purchase", "Total||47.60").writePdf(folder.resolve("text.pdf"));
        new DrawnDocument("Cedar Garage", "Receipt of purchase", "Total||41.60").writePhoto(folder.resolve("photo.jpg"),
                0);
    }

    @AfterEach
    void stop() {
        try (provider) {
            terminal.run("swarm down");
        }
    }

    @Test
    void onlyAPhotoAsksTheMirrorOfTheShellAndTheUserIsToldOnce() throws IOException {
        var requests = new CopyOnWriteArrayList<String>();
        var log = Files.createFile(folder.resolve("log"));
        var mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().getPath());
                Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.readString(log).contains("fetches"));
                exchange.sendResponseHeaders(404, -1);
            }
        });
        mirror.start();
        try {
            var shell = terminal.with("export SWARM_RECOGNITION_MODELS= HF_ENDPOINT=http://127.0.0.1:"
                    + mirror.getAddress().getPort());
            shell.ok("extract text.pdf; swarm knowledge add 'Totals are gross.'; swarm knowledge search totals")
                    .says("No row is to check", "Only words were compared");
            assertEquals(List.of(), requests);

            shell.ok("extract photo.jpg > log 2>&1; cat log").says("404", "1 of 1 row is not checked");

            assertEquals("1", shell.value("grep -c 'The swarm fetches the models' log"));
            assertTrue(requests.getFirst().startsWith("/PaddlePaddle/PP-OCRv6_small_"), requests::toString);
        } finally {
            mirror.stop(0);
        }
    }

    @Test
    @EnabledIfEnvironmentVariable(named = PhotoScenarios.MODELS, matches = ".+", disabledReason = PhotoScenarios.NO_MODELS)
    void aStoredSwarmWithoutTheServiceGetsItUnlessTheUserHasTurnedItOff() {
        var shell = terminal
                .with("""
                        export SWARM_RECOGNITION_MODELS=models
                        store() {
                          %s --kubeconfig swarm/local/kubeconfig patch swarmcluster small --type merge -p '{"spec": {"neural": {"textRecognition": '$1'}}}'
                          swarm down
                        }
                        """
                        .formatted(Place.kubectl()));
        shell.ok("ln -s \"$" + PhotoScenarios.MODELS + "\" models; extract text.pdf; store false");

        shell.ok("extract photo.jpg; store null").says("spec.neural.textRecognition", "1 of 1 row is not checked");
        shell.ok("extract photo.jpg text.pdf").says("1 of 2 rows is to check: photo.jpg", "No model was called");
    }
}
