package io.claudeflow.swarm.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.caller.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SignalTest {
    /** A command that goes on after a signal, as one does while its swarm is stopping. */
    static final class Signalled {
        private Signalled() {}

        public static void main(String[] arguments) throws IOException {
            var stopping = new CompletableFuture<Boolean>();
            var stopped = new CompletableFuture<Boolean>();
            ProcessEnd.install();
            ProcessEnd.last("swarm", () -> {
                stopping.complete(true);
                stopped.join();
            });
            Files.writeString(Scratch.create("swarm-").folder().resolve("download"), "text");
            System.out.println("waiting");
            stopping.join();
            try (var _ = ProcessEnd.onSignal(() -> System.out.println("interrupted"))) {
                var folder = Path.of(System.getProperty("java.io.tmpdir"));
                var context = new CommandContext(Terminal.ofProcess(Map.of()), Map.of(), folder);
                System.out.println(Cli.run(context, "task", "list", "--data-dir", folder.resolve("gone").toString()));
            } finally {
                stopped.complete(true);
            }
        }
    }

    @Test
    @Timeout(60)
    void aSignalReachesALateActionAndLeavesNoErrorAndNoFolder(@TempDir Path temporary)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + temporary, "-cp", System.getProperty("java.class.path"),
                Signalled.class.getName()).redirectErrorStream(true);
        // The JVM would print options that it finds there.
        builder.environment().clear();
        var process = builder.start();
        try (var output = process.inputReader()) {
            assertEquals("waiting", output.readLine());

            process.toHandle().destroy();

            assertEquals(List.of("interrupted", "130"), output.lines().toList());
            assertEquals(143, process.waitFor());
            assertArrayEquals(new String[0], temporary.toFile().list());
        } finally {
            process.destroyForcibly();
        }
    }
}
