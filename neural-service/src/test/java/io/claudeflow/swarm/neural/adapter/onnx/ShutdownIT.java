package io.claudeflow.swarm.neural.adapter.onnx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service finishes its work in a shutdown hook, which runs beside that of ONNX Runtime. */
final class ShutdownIT {
    private static final String DONE = "The model has run.";

    @Test
    void aModelLoadsAndRunsWhileTheProcessEnds(@TempDir Path folder) throws Exception {
        var log = folder.resolve("ending.log");
        var process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                Ending.class.getName()).directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int exit = process.waitFor();
            var output = Files.readString(log);
            assertEquals(0, exit, output);
            assertEquals(1, output.lines().filter(DONE::equals).count(), output);
        } finally {
            process.destroyForcibly();
        }
    }

    static final class Ending {
        private Ending() {}

        static void main() {
            var engine = new OnnxEngine();
            engine.warmUp();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                // The library's own hook needs only milliseconds, and cannot be waited for.
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
                engine.warmUp();
                System.out.println(DONE);
            }));
        }
    }
}
