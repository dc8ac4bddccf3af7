package io.claudeflow.swarm.client.caller;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/** What a command does before its process ends, in a fixed order, which the JVM's shutdown hooks lack. Any thread. */
public final class ProcessEnd {
    private static final List<Runnable> ON_SIGNAL = new CopyOnWriteArrayList<>();
    private static final Map<Object, Runnable> LAST = new ConcurrentHashMap<>();
    private static volatile boolean signalled;

    private ProcessEnd() {}

    /** Called once, before the command runs. */
    public static void install() {
        Runtime.getRuntime().addShutdownHook(new Thread(ProcessEnd::onShutdown, "signal"));
    }

    /** Closing it withdraws its action. */
    @FunctionalInterface
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Runs the action at Ctrl-C, SIGTERM or SIGHUP, on a thread of its own, while the command's swarm still runs. If the signal has come already, it
     * runs at once, because the command goes on while its swarm is stopping.
     */
    public static Registration onSignal(Runnable action) {
        if (!add(action)) {
            action.run();
        }
        return () -> ON_SIGNAL.remove(action);
    }

    /** Whether the process is ending. */
    public static boolean signalled() {
        return signalled;
    }

    private static boolean add(Runnable action) {
        synchronized (ON_SIGNAL) {
            return !signalled && ON_SIGNAL.add(action);
        }
    }

    /** Runs the action when the command has ended, or after the actions for a signal. Of those with an equal key, only the first runs. */
    public static void last(Object key, Runnable action) {
        LAST.putIfAbsent(key, action);
    }

    /** Runs the last actions of a command that has ended. After a signal it never returns, because the JVM ends after all hooks. */
    public static void finish() {
        if (!signalled) {
            runLast();
        }
        while (signalled) {
            LockSupport.park();
        }
    }

    /** A signal during these actions waits for them. */
    private static synchronized void runLast() {
        LAST.values().forEach(Runnable::run);
        LAST.clear();
    }

    private static void onShutdown() {
        synchronized (ON_SIGNAL) {
            signalled = true;
        }
        try {
            for (var thread : ON_SIGNAL.stream().map(Thread.ofPlatform()::start).toList()) {
                thread.join();
            }
            runLast();
            Scratch.closeAll();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
