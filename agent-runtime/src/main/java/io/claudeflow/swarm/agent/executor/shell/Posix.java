package io.claudeflow.swarm.agent.executor.shell;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/** Calls the C library, because the JDK knows only single processes, not their groups and sessions. Returns at once. Any thread. */
final class Posix {
    static final int SIGKILL = 9;
    static final int SIGTERM = 15;

    private static final MethodHandle KILL = Linker.nativeLinker()
            .downcallHandle(Linker.nativeLinker().defaultLookup().findOrThrow("kill"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));

    private static final MethodHandle GET_SESSION = Linker.nativeLinker()
            .downcallHandle(Linker.nativeLinker().defaultLookup().findOrThrow("getsid"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private Posix() {}

    /** Signals every process of a group; false when there is none or it must not be signalled. */
    static boolean signalGroup(long group, int signal) {
        if (group <= 1) {
            throw new IllegalArgumentException("group: " + group + " would reach processes that are not the step's");
        }
        return kill((int) -group, signal);
    }

    /** The session of the process or thread with that ID; -1: there is no such process. */
    static long session(long pid) {
        try {
            return (int) GET_SESSION.invokeExact((int) pid);
        } catch (Throwable e) {
            throw new IllegalStateException("getsid(2) could not be called", e);
        }
    }

    private static boolean kill(int target, int signal) {
        try {
            return (int) KILL.invokeExact(target, signal) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("kill(2) could not be called", e);
        }
    }
}
