package io.claudeflow.swarm.agent.executor.shell;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The functions of glibc 2.34 and newer that start and watch a process. Any thread; {@link #read} and {@link #await} need a platform thread. */
final class Glibc {
    private static final SymbolLookup LIBRARY = Linker.nativeLinker().defaultLookup();
    /** The newest function that is needed. Other C libraries lack it. */
    static final boolean AVAILABLE = LIBRARY.find("posix_spawn_file_actions_addclosefrom_np").isPresent()
            && LIBRARY.find("gnu_get_libc_version").isPresent() && ADDRESS.byteSize() == Long.BYTES;

    private static final int O_CLOEXEC = 0x80000;
    private static final int EINTR = 4;
    /** POSIX_SPAWN_SETSID and POSIX_SPAWN_SETSIGMASK. The new attributes have an empty mask. */
    private static final short NEW_SESSION = 0x80 | 0x08;
    /** More than posix_spawnattr_t and posix_spawn_file_actions_t have. */
    private static final int STRUCT_BYTES = 512;
    private static final int SIGNAL_BITS = 0x7f;
    private static final int SIGNALLED = 128;

    private Glibc() {}

    /** Linked at the first use, which follows the check of {@link #AVAILABLE}. */
    private static final class Functions {
        static final MethodHandle PIPE = link("pipe2", ADDRESS, JAVA_INT);
        static final MethodHandle CLOSE = link("close", JAVA_INT);
        static final MethodHandle NEW_ATTRIBUTES = link("posix_spawnattr_init", ADDRESS);
        static final MethodHandle SET_FLAGS = link("posix_spawnattr_setflags", ADDRESS, JAVA_SHORT);
        static final MethodHandle NEW_ACTIONS = link("posix_spawn_file_actions_init", ADDRESS);
        static final MethodHandle FREE_ACTIONS = link("posix_spawn_file_actions_destroy", ADDRESS);
        static final MethodHandle DUPLICATE = link("posix_spawn_file_actions_adddup2", ADDRESS, JAVA_INT, JAVA_INT);
        static final MethodHandle OPEN = link("posix_spawn_file_actions_addopen", ADDRESS, JAVA_INT, ADDRESS, JAVA_INT,
                JAVA_INT);
        static final MethodHandle CLOSE_FROM = link("posix_spawn_file_actions_addclosefrom_np", ADDRESS, JAVA_INT);
        static final MethodHandle CHANGE_DIRECTORY = link("posix_spawn_file_actions_addchdir_np", ADDRESS, ADDRESS);
        static final MethodHandle SPAWN = link("posix_spawn", ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
        static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
        static final long ERRNO_AT = Linker.Option.captureStateLayout()
                .byteOffset(MemoryLayout.PathElement.groupElement("errno"));
        static final MethodHandle READ = Linker.nativeLinker()
                .downcallHandle(LIBRARY.findOrThrow("read"),
                        FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), ERRNO);
        static final MethodHandle WAIT = Linker.nativeLinker()
                .downcallHandle(LIBRARY.findOrThrow("waitpid"),
                        FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT), ERRNO);

        private static MethodHandle link(String name, MemoryLayout... arguments) {
            return Linker.nativeLinker()
                    .downcallHandle(LIBRARY.findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
        }
    }

    /** A process, and the file descriptors from which its standard output and error are read. */
    record Child(int pid, int out, int err) {}

    /**
     * Starts a process in a new session, with that file as its input and no other open files. Null: it cannot be started.
     *
     * @param command begins with the program's absolute path
     * @param environment each as NAME=VALUE
     */
    static @Nullable Child spawn(List<String> command, List<String> environment, Path directory, Path input) {
        return call(arena -> {
            var out = arena.allocate(JAVA_INT, 2);
            var err = arena.allocate(JAVA_INT, 2);
            if ((int) Functions.PIPE.invokeExact(out, O_CLOEXEC) != 0) {
                return null;
            }
            int pid = -1;
            if ((int) Functions.PIPE.invokeExact(err, O_CLOEXEC) == 0) {
                pid = spawn(arena, strings(arena, command), strings(arena, environment),
                        arena.allocateFrom(directory.toString()), arena.allocateFrom(input.toString()),
                        out.getAtIndex(JAVA_INT, 1),
                        err.getAtIndex(JAVA_INT, 1));
                closeUnused(err, pid);
            }
            closeUnused(out, pid);
            return pid < 0 ? null : new Child(pid, out.get(JAVA_INT, 0), err.get(JAVA_INT, 0));
        });
    }

    private static int spawn(Arena arena, MemorySegment command, MemorySegment environment, MemorySegment directory,
            MemorySegment input,
            int out, int err) throws Throwable {
        var attributes = arena.allocate(STRUCT_BYTES, Long.BYTES);
        var actions = arena.allocate(STRUCT_BYTES, Long.BYTES);
        var pid = arena.allocate(JAVA_INT);
        boolean started = (int) Functions.NEW_ATTRIBUTES.invokeExact(attributes) == 0
                && (int) Functions.SET_FLAGS.invokeExact(attributes, NEW_SESSION) == 0
                && (int) Functions.NEW_ACTIONS.invokeExact(actions) == 0
                && (int) Functions.DUPLICATE.invokeExact(actions, out, 1) == 0
                && (int) Functions.DUPLICATE.invokeExact(actions, err, 2) == 0
                && (int) Functions.OPEN.invokeExact(actions, 0, input, 0, 0) == 0
                && (int) Functions.CLOSE_FROM.invokeExact(actions, 3) == 0
                && (int) Functions.CHANGE_DIRECTORY.invokeExact(actions, directory) == 0
                && (int) Functions.SPAWN.invokeExact(pid, command.get(ADDRESS, 0), actions, attributes, command,
                        environment) == 0;
        int _ = (int) Functions.FREE_ACTIONS.invokeExact(actions);
        return started ? pid.get(JAVA_INT, 0) : -1;
    }

    /** Closes the end of a pipe that the child writes to, and without a child the other end too. */
    private static void closeUnused(MemorySegment pipe, int pid) {
        close(pipe.getAtIndex(JAVA_INT, 1));
        if (pid < 0) {
            close(pipe.get(JAVA_INT, 0));
        }
    }

    /** An array of C strings that ends with null. */
    private static MemorySegment strings(Arena arena, List<String> texts) {
        var bytes = (String.join("\0", texts) + "\0").getBytes(StandardCharsets.UTF_8);
        var all = arena.allocateFrom(JAVA_BYTE, bytes);
        var pointers = new long[texts.size() + 1];
        for (int at = 0, next = 0; next < texts.size(); at++) {
            if (at == 0 || bytes[at - 1] == 0) {
                pointers[next++] = all.address() + at;
            }
        }
        return arena.allocateFrom(JAVA_LONG, pointers);
    }

    /** Blocks. Returns the number of bytes; -1 at the end, and after an error. */
    static int read(int descriptor, byte[] target, int offset, int length) {
        return call(arena -> {
            var buffer = arena.allocate(length);
            var state = arena.allocate(Linker.Option.captureStateLayout());
            long count;
            do {
                count = (long) Functions.READ.invokeExact(state, descriptor, buffer, (long) length);
            } while (count < 0 && state.get(JAVA_INT, Functions.ERRNO_AT) == EINTR);
            if (count <= 0) {
                return -1;
            }
            MemorySegment.copy(buffer, JAVA_BYTE, 0, target, offset, (int) count);
            return (int) count;
        });
    }

    /** Blocks until the child has ended. Returns its exit code, 128 + n after the signal n, or -1 if it is not known. */
    static int await(int pid) {
        return call(arena -> {
            var status = arena.allocate(JAVA_INT);
            var state = arena.allocate(Linker.Option.captureStateLayout());
            while ((int) Functions.WAIT.invokeExact(state, pid, status, 0) < 0) {
                if (state.get(JAVA_INT, Functions.ERRNO_AT) != EINTR) {
                    return -1;
                }
            }
            int signal = status.get(JAVA_INT, 0) & SIGNAL_BITS;
            return signal == 0 ? status.get(JAVA_INT, 0) >> Byte.SIZE & 0xff : SIGNALLED + signal;
        });
    }

    static void close(int descriptor) {
        int _ = call(_ -> (int) Functions.CLOSE.invokeExact(descriptor));
    }

    private interface Calls<T extends @Nullable Object> {
        T with(Arena arena) throws Throwable;
    }

    private static <T extends @Nullable Object> T call(Calls<T> calls) {
        try (var arena = Arena.ofConfined()) {
            return calls.with(arena);
        } catch (Throwable e) {
            throw new IllegalStateException("glibc could not be called", e);
        }
    }
}
