package io.claudeflow.swarm.localswarm.up;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Listener;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskWatchTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private DiskWatch watch(long freeMiB, boolean holdsTasksBack) {
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        return new DiskWatch(Path.of("/data"), () -> freeMiB << 20, () -> holdsTasksBack, Duration.ofMillis(1),
                new Listener() {
                    @Override
                    public void say(String message) {
                        out.println(message);
                    }

                    @Override
                    public void warn(String warning) {
                        throw new AssertionError(warning);
                    }
                });
    }

    private boolean namesTheDisk() {
        return said.toString(StandardCharsets.UTF_8).contains("the disk of /data is full");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "16, false", "90, true"})
    void aCommandThatWouldWaitForEverFailsWithTheCause(long freeMiB, boolean holdsTasksBack) {
        int exit = watch(freeMiB, holdsTasksBack).run(() -> {
            try {
                new CountDownLatch(1).await();
                return ExitCode.OK;
            } catch (InterruptedException e) {
                return ExitCode.INTERRUPTED;
            }
        });

        assertEquals(ExitCode.FAILED, exit);
        assertTrue(namesTheDisk());
        assertFalse(Thread.interrupted());
    }

    @ParameterizedTest
    @CsvSource({"16, 3, true", "16, 0, false", "1000, 3, false"})
    void onlyAFailureOnANearlyFullDiskGetsTheCause(long freeMiB, int exit, boolean named) {
        assertEquals(exit, watch(freeMiB, false).run(() -> exit));
        assertEquals(named, namesTheDisk());
    }
}
