package io.claudeflow.swarm.documents;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets the results of a long queue of files leave in groups. The requests that follow for each file then share batches, and cost the swarm a fraction of
 * what they cost one by one. A result is held only while other files wait for a converter. Any thread may call it.
 */
final class ResultGroups {
    private final int size;
    private final Duration longestWait;
    private int queued;
    private int members;
    private CompletableFuture<Boolean> group = CompletableFuture.completedFuture(true);

    ResultGroups(int size, Duration longestWait) {
        this.size = size;
        this.longestWait = longestWait;
    }

    /** A file begins to wait for a converter. */
    synchronized void enqueued() {
        queued++;
    }

    /** A file has got a converter, or is no longer wanted. */
    synchronized void dequeued() {
        if (--queued == 0) {
            group.complete(true);
        }
    }

    /** Adds a result to the open group. The future completes when that group leaves, and never fails. */
    synchronized CompletableFuture<?> add() {
        if (group.isDone()) {
            members = 0;
            group = new CompletableFuture<Boolean>().completeOnTimeout(true, longestWait.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
        if (++members == size || queued == 0) {
            group.complete(true);
        }
        return group;
    }
}
