package io.claudeflow.swarm.documents;

import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The converter processes that all agents of this JVM share. They start when they are needed, and end when they have been idle for a while. */
final class Converters {
    /** With at least two, one file that takes long does not hold up the others. */
    private static final Semaphore FREE = new Semaphore(
            Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 4), true);
    /** The one that was used last is first, because its code is compiled already. */
    private static final Deque<Idle> IDLE = new ConcurrentLinkedDeque<>();

    private static final ResultGroups GROUPS = new ResultGroups(24, Duration.ofMillis(500));

    private record Idle(ConverterProcess process, long sinceNanos) {}

    interface Work<T> {
        T run(ConverterProcess process) throws IOException;
    }

    private Converters() {}

    /** Waits for a free process. Throws CancellationException once the result is no longer wanted. */
    static <T> T use(BooleanSupplier wanted, Work<T> work) throws IOException {
        GROUPS.enqueued();
        try {
            DocumentMemory.acquire(FREE, 1, wanted);
        } finally {
            GROUPS.dequeued();
        }
        try {
            var process = take();
            try {
                var result = work.run(process);
                release(process);
                return result;
            } catch (IOException | RuntimeException e) {
                process.stop();
                throw e;
            }
        } finally {
            FREE.release();
        }
    }

    /** Waits until the caller's result leaves with its group, which takes half a second at most. See {@link ResultGroups}. */
    static void awaitGroup() {
        GROUPS.add().join();
    }

    private static ConverterProcess take() throws IOException {
        for (var idle = IDLE.pollFirst(); idle != null; idle = IDLE.pollFirst()) {
            if (idle.process().isAlive()) {
                return idle.process();
            }
            idle.process().stop();
        }
        return new ConverterProcess();
    }

    private static void release(ConverterProcess process) {
        var idle = new Idle(process, System.nanoTime());
        IDLE.addFirst(idle);
        CompletableFuture.delayedExecutor(process.idleTimeout().toMillis(), TimeUnit.MILLISECONDS).execute(() -> {
            if (IDLE.remove(idle)) {
                process.stop();
            }
        });
    }
}
