package io.claudeflow.swarm.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the data directory that is deleted when the disk is full. The journal, the ledger and Redis need to write a little even to
 * start and to serve reads, and to record why a task has failed. The file is written again when the disk has room.
 */
public final class DiskReserve implements AutoCloseable {
    /** A disk with less free room than this counts as full. */
    public static final long FULL_BELOW_BYTES = 2L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
    private static final String NAME = "reserve";
    private static final int MEBIBYTES = 16;
    private static final long AMPLE_BYTES = 64L << 20;
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Thread watcher;

    /** Starts to watch the disk. */
    DiskReserve(Path data) {
        watcher = Thread.ofPlatform().daemon().name("disk-reserve").start(() -> {
            try {
                while (true) {
                    Thread.sleep(INTERVAL);
                    adjust(data, data.toFile().getUsableSpace());
                }
            } catch (InterruptedException e) {
                // The cluster has stopped.
            }
        });
    }

    /** Gives the reserve up if the disk is full. Call it before the first write to a data directory, which need not exist. */
    public static void releaseIfFull(Path data) {
        long free = data.toFile().getUsableSpace();
        if (free < FULL_BELOW_BYTES) {
            var _ = data.resolve(NAME).toFile().delete();
        }
    }

    static void adjust(Path data, long freeBytes) {
        var file = data.resolve(NAME);
        try {
            if (freeBytes < FULL_BELOW_BYTES && Files.deleteIfExists(file)) {
                LOG.atWarn()
                        .addKeyValue("directory", data)
                        .log("the disk is full, so the swarm uses its reserve; make room on it");
            } else if (freeBytes > AMPLE_BYTES && file.toFile().length() < (long) MEBIBYTES << 20) {
                write(file);
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("the reserve on the disk was not changed");
        }
    }

    /** The bytes are random, because a file system may compress others. */
    private static void write(Path file) throws IOException {
        var bytes = new byte[1 << 20];
        try (var out = Files.newOutputStream(file)) {
            for (int written = 0; written < MEBIBYTES; written++) {
                ThreadLocalRandom.current().nextBytes(bytes);
                out.write(bytes);
            }
        }
    }

    @Override
    public void close() {
        watcher.interrupt();
        try {
            watcher.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
