package io.claudeflow.swarm.client.selection;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Tells whether processes have ended. Java takes one for alive until its parent has collected it, which many containers never do. */
public final class Processes {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private Processes() {}

    public static boolean runs(ProcessHandle process) {
        try {
            var status = Files.readString(Path.of("/proc/" + process.pid() + "/status"), StandardCharsets.ISO_8859_1);
            // The first thread of a process may end before the others, which keep its files and locks.
            return process.isAlive() && !(status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n"));
        } catch (IOException e) {
            return process.isAlive();
        }
    }

    /** Blocks until the process has ended, the time is over, or there is no more reason to wait. Returns false in the second case. */
    public static boolean awaitEnd(ProcessHandle process, Duration limit, BooleanSupplier needless)
            throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        while (runs(process) && !needless.getAsBoolean()) {
            if (System.nanoTime() > end) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return true;
    }
}
