package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.local.DiskReserve;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Ends a command that waits for a local swarm whose disk stays full. Such a swarm can record nothing, not even that a task has failed, so the
 * command would wait for ever. A command that fails by itself on a nearly full disk names that too.
 *
 * @param freeBytes of the disk with the data directory
 * @param interval  between two looks at the disk
 */
record DiskWatch(Path data, LongSupplier freeBytes, Duration interval, Terminal terminal) {
    /** The swarm gives up its reserve within this time, and may then end the task by itself. */
    private static final int PATIENT_LOOKS = 10;
    /** A disk has about this much after the swarm has given up its reserve. */
    private static final long NEARLY_FULL_BYTES = 32L << 20;

    static DiskWatch of(Path data, Terminal terminal) {
        var folder = data.toFile();
        // A directory that does not exist yet has no figures.
        return new DiskWatch(data, () -> folder.getTotalSpace() == 0 ? Long.MAX_VALUE : folder.getUsableSpace(),
                Duration.ofSeconds(1), terminal);
    }

    /** Runs the command on this thread, and returns its exit code. */
    int run(IntSupplier command) {
        var owner = Thread.currentThread();
        var over = new AtomicBoolean();
        var watcher = Thread.ofPlatform().daemon().name("disk-watch").start(() -> {
            try {
                for (int full = 0; full < PATIENT_LOOKS; full = freeBytes.getAsLong() < DiskReserve.FULL_BELOW_BYTES ? full + 1 : 0) {
                    Thread.sleep(interval);
                }
                if (over.compareAndSet(false, true)) {
                    owner.interrupt();
                }
            } catch (InterruptedException e) {
                // The command has ended.
            }
        });
        int exit;
        boolean stopped;
        try {
            exit = command.getAsInt();
        } finally {
            stopped = over.getAndSet(true);
            watcher.interrupt();
        }
        if (stopped) {
            var _ = Thread.interrupted();
        }
        if (exit == ExitCode.OK || !stopped && freeBytes.getAsLong() > NEARLY_FULL_BYTES) {
            return exit;
        }
        terminal.say("swarm: the disk of " + data + " is full; make room on it, and run the command again."
                + (stopped ? " A task that has begun goes on when there is room." : ""));
        return stopped ? ExitCode.FAILED : exit;
    }
}
