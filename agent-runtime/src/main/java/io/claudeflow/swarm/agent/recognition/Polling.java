package io.claudeflow.swarm.agent.recognition;

import io.vertx.core.Future;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Waits that throw CancellationException once their result is no longer wanted. An interrupt cannot end them instead, because it would close the
 * file that the thread reads, and other steps share that file.
 */
final class Polling {
    private static final long INTERVAL_MILLIS = 500;

    /** Waits for at most so many milliseconds, and returns whether it has succeeded. */
    interface Attempt {
        boolean within(long millis) throws InterruptedException;
    }

    private Polling() {}

    static void until(BooleanSupplier wanted, Attempt attempt) {
        try {
            while (wanted.getAsBoolean()) {
                if (attempt.within(INTERVAL_MILLIS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new CancellationException();
    }

    /** Throws the failure of the future. */
    static <T> T result(BooleanSupplier wanted, Future<T> future) {
        var ended = new CountDownLatch(1);
        future.onComplete(_ -> ended.countDown());
        until(wanted, millis -> ended.await(millis, TimeUnit.MILLISECONDS));
        return future.await();
    }
}
