package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.kit.retry.Backoff;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue of keys to reconcile. Each key is queued at most once and runs at most once at a time; additions during a run cause one more run.
 * A failed run is retried, with a delay that doubles from 20 ms to 10 s.
 *
 * @param <K> identifies the object; needs equals and a short toString
 */
final class WorkQueue<K> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkQueue.class);
    private static final Duration FIRST_RETRY = Duration.ofMillis(20);
    private static final Duration LAST_RETRY = Duration.ofSeconds(10);
    /** Up to this number of failures, the cause is usually an ordinary race and no warning is logged. */
    private static final int QUIET_FAILURES = 6;

    private final String name;
    private final Reconciler<K> reconciler;
    private final Semaphore slots;
    private final ExecutorService executor;
    private final ConcurrentHashMap<K, Entry> entries = new ConcurrentHashMap<>();
    private volatile boolean closed;

    @FunctionalInterface
    interface Reconciler<K> {
        /** Brings the object closer to its desired state; blocking, on a virtual thread. An exception causes a retry. */
        void reconcile(K key) throws Exception;
    }

    WorkQueue(String name, int concurrency, Reconciler<K> reconciler) {
        this.name = name;
        this.reconciler = reconciler;
        this.slots = new Semaphore(concurrency);
        this.executor = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name + "-", 0).factory());
    }

    /** Queues a run of the key. Never blocks. */
    void add(K key) {
        if (closed) {
            return;
        }
        entries.compute(key, (_, entry) -> {
            if (entry != null && entry.active) {
                entry.again = true;
                return entry;
            }
            var next = entry == null ? new Entry() : entry;
            next.active = true;
            execute(key, next);
            return next;
        });
    }

    /** Queues a run of the key after a delay. */
    void addAfter(K key, Duration delay) {
        if (!closed) {
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS).execute(() -> add(key));
        }
    }

    private void execute(K key, Entry entry) {
        try {
            executor.execute(() -> run(key, entry));
        } catch (RejectedExecutionException e) {
            entry.active = false;
        }
    }

    private void run(K key, Entry entry) {
        try {
            slots.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        try {
            reconciler.reconcile(key);
            entry.failures = 0;
        } catch (Exception e) {
            failed(key, entry, e);
        } finally {
            slots.release();
            next(key, entry);
        }
    }

    private void failed(K key, Entry entry, Exception cause) {
        if (closed || cause instanceof InterruptedException) {
            return;
        }
        entry.failures++;
        boolean conflict = cause instanceof KubernetesClientException http && http.getCode() == 409;
        // A warning each time the count has doubled, so that a permanent failure does not flood the log.
        boolean worth = entry.failures > QUIET_FAILURES && Integer.bitCount(entry.failures) == 1;
        var level = worth && !conflict ? LOG.atWarn() : LOG.atDebug();
        level.addKeyValue("controller", name)
                .addKeyValue("key", key)
                .addKeyValue("failures", entry.failures)
                .setCause(cause)
                .log("reconciliation failed, trying again");
        addAfter(key, Backoff.delay(FIRST_RETRY, LAST_RETRY, entry.failures - 1));
    }

    private void next(K key, Entry entry) {
        entries.compute(key, (_, current) -> {
            if (current != entry) {
                return current;
            }
            if (entry.again && !closed) {
                entry.again = false;
                execute(key, entry);
                return entry;
            }
            entry.active = false;
            return entry.failures == 0 ? null : entry;
        });
    }

    @Override
    public void close() {
        closed = true;
        executor.shutdownNow();
        try {
            if (!executor.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.atWarn().addKeyValue("controller", name).log("controller still runs after 5 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Guarded by the map's compute, except failures, which only the running reconciliation changes. */
    private static final class Entry {
        boolean active;
        boolean again;
        volatile int failures;
    }
}
