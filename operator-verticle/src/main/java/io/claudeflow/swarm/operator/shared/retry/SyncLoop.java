package io.claudeflow.swarm.operator.shared.retry;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a synchronisation on a thread of its own: after a pause, or sooner when it is woken. Any thread. */
public abstract class SyncLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SyncLoop.class);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    private final BlockingQueue<Boolean> wake = new ArrayBlockingQueue<>(1);
    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    /** Synchronises once, and returns the pause until the next time. */
    protected abstract Duration round();

    /** The caches that a round reads must be complete. */
    public void start(ThreadFactory threads) {
        var running = threads.newThread(this::run);
        thread = running;
        running.start();
    }

    public boolean running() {
        var running = thread;
        return running != null && running.isAlive();
    }

    /** Ends the present or the next pause. Does not block. */
    public void wake() {
        wake.offer(true);
    }

    private void run() {
        try {
            while (!closed) {
                wake.poll(attempt().toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** An unexpected failure must not end the thread, because the operator would stay healthy and never synchronise again. */
    private Duration attempt() {
        try {
            return round();
        } catch (RuntimeException e) {
            if (closed) {
                return Duration.ZERO;
            }
            LOG.atError().setCause(e).log("a synchronisation has failed; trying again");
            return AFTER_FAILURE;
        }
    }

    /** Blocks until no round is under way. Close the loop before its caches, because a stopped cache looks as if everything was deleted. */
    @Override
    public void close() {
        var running = thread;
        if (running == null) {
            return;
        }
        closed = true;
        running.interrupt();
        try {
            running.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
