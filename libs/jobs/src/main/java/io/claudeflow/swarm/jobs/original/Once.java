package io.claudeflow.swarm.jobs.original;

import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A value that the first of several threads computes while the others wait. After a failure, the next thread tries again. */
final class Once<T> {
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable T value;

    interface Computation<T> {
        T run() throws IOException, InterruptedException;
    }

    T get(Computation<T> computation) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (value == null) {
                value = computation.run();
            }
            return value;
        } finally {
            lock.unlock();
        }
    }
}
