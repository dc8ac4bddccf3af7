package io.claudeflow.swarm.neural.inference;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The queue and the session of one model file. A run takes the requests that are queued and never waits for more, so a single caller loses no time. The
 * session is opened by the first run.
 */
final class Batcher {
    static final int MAX_WAITING = 256;
    private static final long MAX_WAITING_BYTES = 64L << 20;

    private final Supplier<Engine.Session> loader;
    private final Executor threads;
    private final int parallelism;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private final Map<Thread, Run> runs = new ConcurrentHashMap<>();

    private volatile Engine.@Nullable Session session;
    private long waitingBytes;
    private int runners;
    private long lastUsed = System.nanoTime();
    private boolean closed;

    /** @param rows 0: it cannot be joined with others */
    private record Request(List<Tensor> inputs, long rows, long bytes, int maxBatch, Deadline deadline,
            Promise<List<Tensor>> result) {}

    private record Run(List<Request> batch, Runnable abort) {}

    Batcher(Supplier<Engine.Session> loader, Executor threads, int parallelism) {
        this.loader = loader;
        this.threads = threads;
        this.parallelism = parallelism;
    }

    /** Fails with Exhausted if the queue is full. */
    synchronized Future<List<Tensor>> submit(List<Tensor> inputs, int maxBatch, Deadline deadline) {
        if (waiting.size() >= MAX_WAITING || waitingBytes >= MAX_WAITING_BYTES) {
            return Future.failedFuture(new SwarmException(ErrorCode.EXHAUSTED, "the model's queue is full with "
                    + MAX_WAITING + " requests or " + (MAX_WAITING_BYTES >> 20) + " MiB; try again"));
        }
        var request = new Request(inputs, Batches.rows(inputs), Batches.bytes(inputs), maxBatch, deadline,
                Promise.promise());
        waiting.add(request);
        waitingBytes += request.bytes();
        lastUsed = System.nanoTime();
        // A further thread is worth starting only if it gets a full batch and the session is open.
        if (runners == 0 || session != null && runners < parallelism
                && waiting.size() * Math.max(1, request.rows()) >= maxBatch) {
            runners++;
            threads.execute(this::runNext);
        }
        return request.result().future();
    }

    /** Runs one batch and gives the thread back, so that busy models take turns. */
    private void runNext() {
        try {
            var batch = new ArrayList<Request>();
            for (var request : take()) {
                if (request.deadline().over()) {
                    request.result().fail(request.deadline().exceeded());
                } else {
                    batch.add(request);
                }
            }
            if (batch.size() < 2 || !runTogether(batch)) {
                batch.forEach(this::runAlone);
            }
        } finally {
            finished();
        }
    }

    private synchronized List<Request> take() {
        var batch = new ArrayList<Request>();
        long rows = 0;
        for (var next = waiting.peek(); next != null; next = waiting.peek()) {
            if (!batch.isEmpty() && (rows == 0 || next.rows() == 0 || rows + next.rows() > next.maxBatch()
                    || !Batches.joinable(batch.getFirst().inputs(), next.inputs()))) {
                break;
            }
            batch.add(waiting.remove());
            rows += next.rows();
            waitingBytes -= next.bytes();
        }
        return batch;
    }

    private synchronized void finished() {
        if (!waiting.isEmpty()) {
            threads.execute(this::runNext);
        } else if (--runners == 0 && closed) {
            unload();
        }
    }

    /** Returns false if the run has failed. A single request may be the cause, and must not fail the others. */
    private boolean runTogether(List<Request> batch) {
        long rows = batch.stream().mapToLong(Request::rows).sum();
        List<Tensor> outputs;
        try {
            outputs = run(batch, Batches.join(batch.stream().map(Request::inputs).toList(), rows));
        } catch (RuntimeException e) {
            return false;
        }
        if (Batches.rows(outputs) != rows) {
            return false;
        }
        long from = 0;
        for (var request : batch) {
            request.result().complete(Batches.slice(outputs, from, request.rows()));
            from += request.rows();
        }
        return true;
    }

    private void runAlone(Request request) {
        try {
            request.deadline().check();
            request.result().complete(run(List.of(request), request.inputs()));
        } catch (RuntimeException e) {
            request.result().tryFail(request.deadline().over() ? request.deadline().exceeded() : e);
        }
    }

    private List<Tensor> run(List<Request> batch, List<Tensor> inputs) {
        try {
            return loaded().run(inputs, abort -> runs.put(Thread.currentThread(), new Run(batch, abort)));
        } finally {
            runs.remove(Thread.currentThread());
        }
    }

    /** There is only one runner until this has returned. */
    private Engine.Session loaded() {
        var open = Objects.requireNonNullElseGet(session, loader);
        session = open;
        return open;
    }

    /** Aborts the runs that nobody waits for any more. */
    void abortOverdue() {
        runs.values()
                .stream()
                .filter(run -> run.batch().stream().allMatch(request -> request.deadline().over()))
                .forEach(run -> run.abort().run());
    }

    synchronized boolean idleFor(Duration time) {
        return runners == 0 && System.nanoTime() - lastUsed >= time.toNanos();
    }

    /** Fails the queued requests and aborts the running ones; the session is closed after the last run. Blocks. */
    void close() {
        List<Request> dropped;
        synchronized (this) {
            closed = true;
            dropped = List.copyOf(waiting);
            waiting.clear();
            if (runners == 0) {
                unload();
            }
        }
        runs.values().forEach(run -> run.abort().run());
        dropped.forEach(request -> request.result()
                .fail(new SwarmException(ErrorCode.UNAVAILABLE, "the neural service is stopping")));
    }

    private void unload() {
        var open = session;
        session = null;
        if (open != null) {
            open.close();
        }
    }
}
