package io.claudeflow.swarm.local;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** The data directory of a running cluster, locked so that no second cluster can use it. */
final class DataDirectory implements AutoCloseable {
    private static final int PROBE_BYTES = 1 << 20;

    private final Path path;
    private final FileChannel channel;
    private final FileLock lock;
    private final DiskReserve reserve;

    private DataDirectory(Path path, FileChannel channel, FileLock lock) {
        this.path = path;
        this.channel = channel;
        this.lock = lock;
        this.reserve = new DiskReserve(path);
    }

    /**
     * Creates the directory if necessary, locks it and tests whether it is writable.
     *
     * @throws SwarmException Unavailable when another cluster uses it (with its pid), it is read-only, or its disk is full
     */
    static DataDirectory open(Path path) {
        FileChannel channel = null;
        try {
            Files.createDirectories(path);
            var file = path.resolve("lock");
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
            var lock = tryLock(channel);
            if (lock == null) {
                var holder = Files.readString(file).strip();
                channel.close();
                throw new SwarmException(ErrorCode.UNAVAILABLE,
                        "data directory " + path + " is in use by process " + holder
                                + ": end it with 'swarm down', or choose another --swarm or --data-dir");
            }
            channel.truncate(0);
            write(channel, Long.toString(ProcessHandle.current().pid()));
            probe(path.resolve("probe"));
            return new DataDirectory(path, channel, lock);
        } catch (IOException e) {
            closeQuietly(channel);
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "data directory " + path + " cannot be written: " + reason(e)
                            + "; make it writable, make room on its disk, or choose another --data-dir",
                    e);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    /** Detects a full disk now instead of during a task. */
    private static void probe(Path file) throws IOException {
        try (var probe = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            var bytes = ByteBuffer.allocate(PROBE_BYTES);
            while (bytes.hasRemaining()) {
                probe.write(bytes);
            }
            probe.force(false);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static void write(FileChannel channel, String text) throws IOException {
        var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private static String reason(IOException e) {
        return e.getClass().getSimpleName() + ": " + e.getMessage();
    }

    Path path() {
        return path;
    }

    @Override
    public void close() {
        reserve.close();
        try {
            lock.release();
            channel.close();
        } catch (IOException e) {
            // The lock is released when the process ends.
        }
    }

    private static void closeQuietly(@Nullable FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // The original failure is reported instead.
        }
    }
}
