package io.claudeflow.swarm.workspace.environment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A lock between the steps on one machine, whether their agents share a JVM or not. Each name has a range of bytes in one file, and the system
 * releases the locks of a process that is killed. Used by one thread.
 */
public final class MachineLock implements Closeable {
    private static final long RANGE = 1L << 30;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    /** They stay open, because closing any channel of a file releases all locks that the process has on it. */
    private static final Map<Path, FileChannel> CHANNELS = new HashMap<>();

    private final Path file;
    private final long start;
    private @Nullable FileLock held;

    public enum Mode {
        /** It excludes only {@link #ALONE}. */
        PRESENT,
        /** It also excludes another turn. */
        TURN,
        /** It excludes all others. */
        ALONE
    }

    public MachineLock(Path folder, String name) {
        file = folder.resolve("steps.lock");
        start = Integer.toUnsignedLong(name.hashCode()) * RANGE;
    }

    /** Releases what it holds, and waits while the condition is true. Returns whether it has the lock. */
    public boolean acquire(Mode mode, BooleanSupplier waits) throws IOException {
        close();
        while (!tryLock(mode)) {
            if (!waits.getAsBoolean()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    private boolean tryLock(Mode mode) throws IOException {
        try {
            held = channel(file).tryLock(
                    start + (mode == Mode.PRESENT ? ThreadLocalRandom.current().nextLong(1, RANGE) : 0),
                    mode == Mode.ALONE ? RANGE : 1, false);
            return held != null;
        } catch (OverlappingFileLockException heldInThisProcess) {
            return false;
        }
    }

    private static synchronized FileChannel channel(Path file) throws IOException {
        var channel = CHANNELS.get(file);
        if (channel == null) {
            Files.createDirectories(file.resolveSibling(""));
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            CHANNELS.put(file, channel);
        }
        return channel;
    }

    @Override
    public void close() throws IOException {
        if (held != null) {
            held.release();
            held = null;
        }
    }
}
