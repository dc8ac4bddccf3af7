package io.claudeflow.swarm.kit.batch;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Sends requests in batches. A lone request leaves at the end of the event loop's turn. Requests that arrive while a batch is in flight leave together
 * when it is answered, or when it is overdue, so that one silent peer does not hold up all of them. Used on one Vert.x context.
 *
 * @param <Q> a request
 * @param <R> its answer
 */
public final class Batcher<Q, R> {
    private static final int MAX_WAITING = 16_384;

    /** While so many batches are in flight, the peer is overloaded or silent, and requests that can wait are not sent. */
    private static final int BUSY_BATCHES = 4;

    private final ContextInternal context;
    private final Limits limits;
    private final ToLongFunction<Q> bytes;
    private final Function<List<Q>, Future<List<R>>> send;
    private final Queue<Waiting<Q, R>> urgent = new ArrayDeque<>();
    private final Queue<Waiting<Q, R>> patient = new ArrayDeque<>();
    private int inFlight;

    /** The next batch is scheduled, or has to wait for the previous one. */
    private boolean held;

    /**
     * The limits of one batch.
     *
     * @param bytes a request that is longer by itself travels alone
     * @param overdue the time after which the next batch no longer waits for this one
     */
    public record Limits(int requests, long bytes, Duration overdue) {}

    private record Waiting<Q, R>(Q request, Promise<R> answer) {}

    /** @param send answers each request of a batch, in their order and within a deadline; its failure fails them all */
    public Batcher(Context context, Limits limits, ToLongFunction<Q> bytes, Function<List<Q>, Future<List<R>>> send) {
        this.context = (ContextInternal) context;
        this.limits = limits;
        this.bytes = bytes;
        this.send = send;
    }

    /** Sends a request with the next batch that has room. Fails with Unavailable if too many requests wait. */
    public Future<R> add(Q request) {
        return enqueue(urgent, request);
    }

    /** Like {@link #add}, for a request that begins new work. It takes only the room that the other requests leave. */
    public Future<R> addPatient(Q request) {
        return enqueue(patient, request);
    }

    private Future<R> enqueue(Queue<Waiting<Q, R>> queue, Q request) {
        if (queue.size() == MAX_WAITING) {
            return context.failedFuture(
                    new SwarmException(ErrorCode.UNAVAILABLE, MAX_WAITING + " requests are waiting: ask again"));
        }
        Promise<R> answer = context.promise();
        queue.add(new Waiting<>(request, answer));
        schedule();
        return answer.future();
    }

    private void schedule() {
        if (!held && !nextQueue().isEmpty()) {
            held = true;
            context.runOnContext(_ -> sendNext());
        }
    }

    private Queue<Waiting<Q, R>> nextQueue() {
        return urgent.isEmpty() && inFlight < BUSY_BATCHES ? patient : urgent;
    }

    private void sendNext() {
        var batch = new ArrayList<Waiting<Q, R>>();
        var requests = new ArrayList<Q>();
        long total = 0;
        for (var queue = nextQueue(); !queue.isEmpty() && batch.size() < limits.requests(); queue = nextQueue()) {
            var request = queue.element().request();
            total += bytes.applyAsLong(request);
            if (total > limits.bytes() && !batch.isEmpty()) {
                break;
            }
            batch.add(queue.remove());
            requests.add(request);
        }
        inFlight++;
        long overdue = context.setTimer(limits.overdue().toMillis(), _ -> {
            held = false;
            schedule();
        });
        context.succeededFuture(requests).compose(send).onComplete(answers -> {
            inFlight--;
            if (context.owner().cancelTimer(overdue)) {
                held = false;
            }
            answer(batch, answers);
            schedule();
        });
    }

    private void answer(List<Waiting<Q, R>> batch, AsyncResult<List<R>> answers) {
        var failure = answers.succeeded() && answers.result().size() != batch.size()
                ? new SwarmException(ErrorCode.INTERNAL,
                        batch.size() + " requests got " + answers.result().size() + " answers")
                : answers.cause();
        for (int at = 0; at < batch.size(); at++) {
            if (failure == null) {
                batch.get(at).answer().complete(answers.result().get(at));
            } else {
                batch.get(at).answer().fail(failure);
            }
        }
    }
}
