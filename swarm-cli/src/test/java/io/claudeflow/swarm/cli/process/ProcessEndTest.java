package io.claudeflow.swarm.cli.process;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ProcessEndTest {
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
                stopped.complete(true);
            }
        }
    }

    @Test
    @Timeout(60)
    void aSignalReachesALateActionAndLeavesNoTemporaryFolder(@TempDir Path temporary)
            throws IOException, InterruptedException {
        var process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + temporary, "-cp", System.getProperty("java.class.path"),
                Signalled.class.getName()).start();
        try (var output = process.inputReader()) {
            assertEquals("waiting", output.readLine());

            process.toHandle().destroy();

            assertEquals(List.of("interrupted"), output.lines().toList());
            assertEquals(143, process.waitFor());
            assertArrayEquals(new String[0], temporary.toFile().list());
        } finally {
            process.destroyForcibly();
        }
    }
}
