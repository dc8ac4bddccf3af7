package io.claudeflow.swarm.workspace.files;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Asks Linux which files and folders may have changed, with inotify(7). Java's own WatchService does not suffice: it reports events some time later, and it
 * watches only folders, which do not notice a write through a hard link elsewhere. One thread at a time.
 */
final class FolderWatch implements Closeable {
    /** On a network file system, another machine can change a file without an event. */
    private static final Set<String> LOCAL_FILE_SYSTEMS = Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "zfs",
            "bcachefs", "tmpfs", "overlay");
    /** The limit is for all programs of the user, so this process takes at most half of it. */
    private static final Semaphore ALLOWED = new Semaphore(userLimit() / 2);

    /** IN_NONBLOCK and IN_CLOEXEC. */
    private static final int FLAGS = 0x800 | 0x80000;
    /** IN_MODIFY, IN_ATTRIB and IN_CLOSE_WRITE. Only the last one follows a write through mmap(2). */
    private static final int FILE_EVENTS = 0x2 | 0x4 | 0x8;
    /** IN_ATTRIB, IN_MOVED_FROM, IN_MOVED_TO, IN_CREATE and IN_DELETE. */
    private static final int FOLDER_EVENTS = 0x4 | 0x40 | 0x80 | 0x100 | 0x200;
    private static final int IN_DONT_FOLLOW = 0x2000000;
    private static final int IN_Q_OVERFLOW = 0x4000;
    private static final int IN_IGNORED = 0x8000;
    /** An event has four numbers: its watch, its kind, a cookie, and the length of the name that follows. */
    private static final int HEADER_BYTES = 4 * Integer.BYTES;
    private static final int BUFFER_BYTES = 16 << 10;

    private final int descriptor;
    private final int allowance;
    private final MemorySegment buffer = Arena.ofAuto().allocate(BUFFER_BYTES, Integer.BYTES);
    private final Map<Integer, String> paths = new HashMap<>();
    private final Map<String, Integer> watches = new HashMap<>();

    /** Linked at the first use, and so only on Linux. */
    private static final class Functions {
        static final MethodHandle OPEN = link("inotify_init1", JAVA_INT, JAVA_INT);
        static final MethodHandle ADD = link("inotify_add_watch", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
        static final MethodHandle REMOVE = link("inotify_rm_watch", JAVA_INT, JAVA_INT, JAVA_INT);
        static final MethodHandle READ = link("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
        static final MethodHandle CLOSE = link("close", JAVA_INT, JAVA_INT);

        @SuppressWarnings("restricted")
        private static MethodHandle link(String name, MemoryLayout result, MemoryLayout... arguments) {
            var linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
                    FunctionDescriptor.of(result, arguments));
        }
    }

    private FolderWatch(int descriptor, int allowance) {
        this.descriptor = descriptor;
        this.allowance = allowance;
    }

    private static int userLimit() {
        try {
            return FolderWatch.class.getModule().isNativeAccessEnabled() && ADDRESS.byteSize() == Long.BYTES
                    ? Integer.parseInt(Files.readAllLines(Path.of("/proc/sys/fs/inotify/max_user_watches")).getFirst())
                    : 0;
        } catch (IOException | RuntimeException notLinux) {
            return 0;
        }
    }

    /** Returns null if the system cannot watch that many paths in that folder. */
    static @Nullable FolderWatch open(Path folder, int count) {
        if (!ALLOWED.tryAcquire(count)) {
            return null;
        }
        int descriptor = isLocal(folder) ? call(() -> (int) Functions.OPEN.invokeExact(FLAGS)) : -1;
        if (descriptor < 0) {
            ALLOWED.release(count);
            return null;
        }
        return new FolderWatch(descriptor, count);
    }

    private static boolean isLocal(Path folder) {
        try {
            return LOCAL_FILE_SYSTEMS.contains(Files.getFileStore(folder).type());
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Watches a file, a link or the entries of a folder. Returns false if the system refuses.
     *
     * @param path its name in the results; empty for the outermost folder
     */
    boolean add(String path, Path file, boolean isFolder) {
        try (var arena = Arena.ofConfined()) {
            var name = arena.allocateFrom(file.toString());
            int events = IN_DONT_FOLLOW | (isFolder ? FOLDER_EVENTS : FILE_EVENTS);
            int watch = call(() -> (int) Functions.ADD.invokeExact(descriptor, name, events));
            if (watch >= 0) {
                paths.put(watch, path);
                watches.put(path, watch);
            }
            return watch >= 0;
        }
    }

    void remove(String path) {
        var watch = watches.remove(path);
        if (watch != null) {
            paths.remove(watch);
            int _ = call(() -> (int) Functions.REMOVE.invokeExact(descriptor, watch.intValue()));
        }
    }

    /** False once {@link #collect} has seen that the file is deleted. A new file may have the same path, and even the same inode number. */
    boolean covers(String path) {
        return watches.containsKey(path);
    }

    /** Adds the paths that have had an event since the last call. Returns false if there were so many events that some are lost. */
    boolean collect(Set<String> found) {
        for (int length = read(); length > 0; length = read()) {
            for (long at = 0; at < length;) {
                int watch = buffer.get(JAVA_INT, at);
                int kind = buffer.get(JAVA_INT, at + Integer.BYTES);
                int nameBytes = buffer.get(JAVA_INT, at + 3 * Integer.BYTES);
                if ((kind & IN_Q_OVERFLOW) != 0) {
                    return false;
                }
                var path = (kind & IN_IGNORED) == 0 ? paths.get(watch) : forget(watch);
                if (path != null) {
                    found.add(nameBytes == 0 ? path : PristineFolder.join(path, buffer.getString(at + HEADER_BYTES)));
                }
                at += HEADER_BYTES + nameBytes;
            }
        }
        return true;
    }

    private @Nullable String forget(int watch) {
        var path = paths.remove(watch);
        watches.remove(path);
        return path;
    }

    /** It does not wait, and returns -1 if there is no event. */
    private int read() {
        return call(() -> (int) (long) Functions.READ.invokeExact(descriptor, buffer, (long) BUFFER_BYTES));
    }

    /** Call it once. */
    @Override
    public void close() {
        int _ = call(() -> (int) Functions.CLOSE.invokeExact(descriptor));
        ALLOWED.release(allowance);
    }

    private interface Call {
        int run() throws Throwable;
    }

    private static int call(Call call) {
        try {
            return call.run();
        } catch (Throwable e) {
            throw new IllegalStateException("inotify could not be called", e);
        }
    }
}
