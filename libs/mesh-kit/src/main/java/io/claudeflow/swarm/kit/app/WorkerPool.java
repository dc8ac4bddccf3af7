package io.claudeflow.swarm.kit.app;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Named platform threads with a bounded queue. Native code would pin the carriers of virtual threads. Idle threads end. */
public final class WorkerPool implements Executor, AutoCloseable {
    private final ThreadPoolExecutor threads;

    public WorkerPool(String service, String name, int size, int waiting) {
        threads = new ThreadPoolExecutor(size, size, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(waiting),
                Thread.ofPlatform().daemon().name(service + "-" + name + "-", 0).stackSize(8L << 20).factory(),
                (_, pool) -> {
                    throw pool.isShutdown()
                            ? new SwarmException(ErrorCode.UNAVAILABLE, "the " + service + " service is stopping")
                            : new SwarmException(ErrorCode.EXHAUSTED,
                                    "the queue for " + name + " is full with " + waiting + "; try again");
                });
        threads.allowCoreThreadTimeOut(true);
    }

    public int size() {
        return threads.getCorePoolSize();
    }

    /** Throws Exhausted if the queue is full. */
    @Override
    public void execute(Runnable work) {
        threads.execute(work);
    }

    /** Like {@link #execute}; the future completes on the worker's thread. */
    public <T> Future<T> submit(Supplier<T> work) {
        var result = Promise.<T>promise();
        execute(() -> {
            try {
                result.complete(work.get());
            } catch (Exception e) {
                // Future.await throws InterruptedException without declaring it.
                result.tryFail(e);
            }
        });
        return result.future();
    }

    public Future<Void> run(Runnable work) {
        return submit(() -> {
            work.run();
            return true;
        }).mapEmpty();
    }

    /** Interrupts the work, and waits a moment for it to end. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            var _ = threads.awaitTermination(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
