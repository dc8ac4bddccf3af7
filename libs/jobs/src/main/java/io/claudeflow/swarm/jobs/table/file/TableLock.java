package io.claudeflow.swarm.jobs.table.file;

import io.claudeflow.swarm.kit.text.Sha256;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets one command at a time write a table, so that each command updates what the one before it has written. The lock is on a hidden file beside the
 * table, because the table itself is replaced. That file exists only while a command holds the lock, and the end of a process releases it.
 */
final class TableLock implements Closeable {
    /** A file lock belongs to the whole process, in which the calls of the MCP server overlap. */
    private static final ReentrantLock IN_PROCESS = new ReentrantLock();
    private static final int NAME_CHARS = 16;

    private final Path file;
    private final FileChannel channel;

    private TableLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** @param waiting runs if another process has the lock */
    static TableLock acquire(Path table, Runnable waiting) throws IOException {
        var file = table.resolveSibling(
                "." + Sha256.hex(String.valueOf(table.getFileName())).substring(0, NAME_CHARS) + ".swarm-lock");
        IN_PROCESS.lock();
        try {
            return new TableLock(file, lock(file, waiting));
        } catch (IOException | RuntimeException e) {
            IN_PROCESS.unlock();
            throw e;
        }
    }

    private static FileChannel lock(Path file, Runnable waiting) throws IOException {
        for (boolean first = true;; first = false) {
            var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                    LinkOption.NOFOLLOW_LINKS);
            try {
                share(file);
                if (!tryLock(channel)) {
                    if (first) {
                        waiting.run();
                    }
                    var _ = channel.lock();
                }
                // A holder of the lock deletes the lock file, and then writes a byte to it. So a channel with a byte belongs to a deleted file, unless
                // the file under that name has the byte too.
                if (channel.size() == 0 || file.toFile().length() > 0) {
                    return channel.truncate(0);
                }
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
            channel.close();
        }
    }

    private static boolean tryLock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (IOException noLocksOnThisFileSystem) {
            // A table that another command has written meanwhile is then kept as a copy.
            return true;
        }
    }

    /** Lets others use the lock file, because a colleague who may write to the folder needs the lock too. */
    private static void share(Path file) {
        try {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (IOException notTheOwner) {
            // The file belongs to another user, whose command has shared it already.
        }
    }

    @Override
    public void close() {
        try (channel) {
            Files.delete(file);
            var _ = channel.write(ByteBuffer.allocate(1));
        } catch (IOException notDeleted) {
            // The table is written, and the next command can reuse the lock file that is left.
        } finally {
            IN_PROCESS.unlock();
        }
    }
}
