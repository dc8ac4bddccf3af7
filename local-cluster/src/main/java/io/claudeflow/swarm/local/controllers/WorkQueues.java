package io.claudeflow.swarm.local.controllers;

import java.util.ArrayList;
import java.util.List;

/** Creates the controllers' queues, and closes them together. Not thread-safe. */
final class WorkQueues implements AutoCloseable {
    private final List<WorkQueue<?>> queues = new ArrayList<>();

    <K> WorkQueue<K> create(String name, int concurrency, WorkQueue.Reconciler<K> reconciler) {
        var queue = new WorkQueue<>(name, concurrency, reconciler);
        queues.add(queue);
        return queue;
    }

    /** Waits at most 5 s for the running reconciliations of each queue. */
    @Override
    public void close() {
        queues.forEach(WorkQueue::close);
    }
}
