package io.claudeflow.swarm.operator.shared.retry;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats a synchronisation on a thread of its own: after a pause, or sooner when it is woken. Any thread. */
public final class SyncLoop implements AutoCloseable {
    private final Supplier<Duration> round;
    private final BlockingQueue<Boolean> wake = new ArrayBlockingQueue<>(1);
    private volatile @Nullable Thread thread;

    /** @param round synchronises once, and returns the pause until the next time */
    public SyncLoop(Supplier<Duration> round) {
        this.round = round;
    }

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
            while (true) {
                wake.poll(round.get().toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks until no round is under way. */
    @Override
    public void close() {
        var running = thread;
        if (running == null) {
            return;
        }
        running.interrupt();
        try {
            running.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
