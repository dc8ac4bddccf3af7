package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.SwarmObjects;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.local.DiskReserve;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Ends a command that waits for a local swarm whose disk stays full. Such a swarm starts no task, and may not even record that one has
 * failed, so the command would wait for ever. A command that fails by itself on a nearly full disk names that too.
 *
 * @param freeBytes of the disk with the data directory
 * @param holdsTasksBack whether the swarm is full, and has a task that waits
 * @param interval  the time between two checks of the disk
 */
public record DiskWatch(Path data, LongSupplier freeBytes, BooleanSupplier holdsTasksBack, Duration interval,
        Listener listener) {
    /** The swarm gives up its reserve within this time, and may then end the task by itself. */
    private static final int PATIENT_POLLS = 10;
    /** A task that runs on the reserve gets this long to end. */
    private static final int POLLS_ON_RESERVE = 90;
    /** The hive-mind never leaves more than this free on its disk. */
    private static final long SCARCE_BYTES = 1L << 30;
    /** A disk has about this much after the swarm has given up its reserve. */
    private static final long NEARLY_FULL_BYTES = 32L << 20;

    public static DiskWatch of(DataDirectory data, Listener listener) {
        var folder = data.path().toFile();
        // A directory that does not exist yet has no figures.
        return new DiskWatch(data.path(), () -> folder.getTotalSpace() == 0 ? Long.MAX_VALUE : folder.getUsableSpace(),
                () -> holdsTasksBack(data), Duration.ofSeconds(1), listener);
    }

    private static boolean holdsTasksBack(DataDirectory data) {
        try (var api = KubeApi.open(KubeTarget.local(data))) {
            return SwarmObjects.list(api, null, "swarmclusters")
                    .stream()
                    .flatMap(cluster -> cluster.condition("Ready").stream())
                    .anyMatch(ready -> ready.reason().equals("Full"))
                    && SwarmObjects.list(api, null, "swarmtasks")
                            .stream()
                            .anyMatch(task -> task.text("status.phase").equals("Pending")
                                    && task.text("spec.schedule.cron").isEmpty());
        } catch (SwarmException e) {
            return false;
        }
    }

    private void awaitStandstill() throws InterruptedException {
        int stuck = 0;
        int onReserve = 0;
        while (stuck < PATIENT_POLLS && onReserve < POLLS_ON_RESERVE) {
            Thread.sleep(interval);
            long free = freeBytes.getAsLong();
            stuck = free < DiskReserve.FULL_BELOW_BYTES || free < SCARCE_BYTES && holdsTasksBack.getAsBoolean()
                    ? stuck + 1
                    : 0;
            onReserve = free < NEARLY_FULL_BYTES ? onReserve + 1 : 0;
        }
    }

    /** Runs the command on this thread, and returns its exit code. */
    public int run(IntSupplier command) {
        var owner = Thread.currentThread();
        var over = new AtomicBoolean();
        var watcher = Thread.ofPlatform().daemon().name("disk-watch").start(() -> {
            try {
                awaitStandstill();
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
        listener.say("swarm: the disk of " + data + " is full; make room on it, and run the command again."
                + (stopped ? " A task that was submitted goes on when there is room." : ""));
        return stopped ? ExitCode.FAILED : exit;
    }
}
