package io.claudeflow.swarm.hivemind.leader.llm;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Limits the number of concurrent calls to one provider. The limit starts at its maximum, because a slow start would delay a task over the rows of a
 * table by several rounds of answers. It shrinks when the provider refuses calls because it is overloaded, and when a server queues them. Times are
 * monotonic milliseconds. The class does no I/O and reads no clock.
 */
final class CallLimit {
    /** The default maximum. A subtask with a higher parallelism raises the maximum until no calls are in flight. */
    static final int DEFAULT_MAX = 256;
    /** An answer adds GROWTH to the limit and a refusal subtracts REFUSAL_COST, so the limit grows while fewer than a fifth of the calls are refused. */
    private static final double GROWTH = 0.5;
    private static final double REFUSAL_COST = 2;
    /** Queueing never lowers the limit below this number of calls. Such a short queue does no harm, and keeps a server with several slots busy. */
    private static final int MIN_QUEUED_CALLS = 16;
    /**
     * A server is assumed to queue calls if this many answers in a row are slow and arrive roughly in the order of their calls. If a provider works on
     * all calls at once, quicker answers overtake the slow ones instead.
     */
    private static final int QUEUED_IN_A_ROW = 16;
    private static final int SLOW_FACTOR = 8;
    private static final long MIN_SLOW_MILLIS = 1_000;
    private static final int MAX_OVERTAKEN = 8;
    /** After this time without calls, the next task begins with the maximum again. */
    private static final long IDLE_MILLIS = 60_000;
    private static final int MAX_REMEMBERED_TASKS = 1_000;

    private final Map<Long, Call> calls = new HashMap<>();
    /** The same calls, in the order of their starts. */
    private final TreeMap<Long, Call> inOrder = new TreeMap<>();
    /** The shortest latency of each task. Tasks differ in the length of their answers, so a call is compared only with calls of the same task. */
    private final Map<String, Long> quickestByTask = new HashMap<>();
    private final boolean detectsQueues;
    private double limit = Double.POSITIVE_INFINITY;
    private int max = DEFAULT_MAX;
    private long nextCallNumber;
    private long lastUse;
    private int queuedInARow;

    private record Call(long number, String task, long start) {}

    /** @param detectsQueues false if calls wait in a queue that others share, so that their latency says nothing about their number */
    CallLimit(boolean detectsQueues) {
        this.detectsQueues = detectsQueues;
    }

    /** @param parallelism the parallelism of the caller's subtask, or 0 if it has none */
    int allowed(int parallelism) {
        return (int) Math.min(limit, Math.max(max, parallelism));
    }

    /** Raises the maximum for a waiting call, which then needs no place at the front of the queue to benefit from its subtask's parallelism. */
    void allowAtLeast(int parallelism) {
        max = Math.max(max, parallelism);
    }

    /** The most calls that the present tasks may have together. */
    int capacity() {
        return allowed(0);
    }

    boolean isIdle(long now) {
        return calls.isEmpty() && now - lastUse > IDLE_MILLIS;
    }

    void started(long id, String task, int parallelism, long now) {
        max = Math.max(calls.isEmpty() ? DEFAULT_MAX : max, parallelism);
        var call = new Call(nextCallNumber++, task, now);
        calls.put(id, call);
        inOrder.put(call.number(), call);
        lastUse = now;
    }

    void refused(long id, long now) {
        if (calls.containsKey(id)) {
            forget(id, now);
            limit = Math.max(1, Math.min(limit, max) - REFUSAL_COST);
        }
    }

    void answered(long id, long now) {
        var call = calls.get(id);
        if (call == null) {
            return;
        }
        boolean queued = detectsQueues && isSlow(call, now) && calls.size() >= MIN_QUEUED_CALLS && !isOutOfOrder(call);
        queuedInARow = queued ? queuedInARow + 1 : 0;
        if (queuedInARow == QUEUED_IN_A_ROW) {
            queuedInARow = 0;
            limit = Math.min(limit, Math.max(MIN_QUEUED_CALLS, Math.min(capacity(), calls.size()) / 2));
        } else if (!queued) {
            limit = limit + GROWTH >= max ? Double.POSITIVE_INFINITY : limit + GROWTH;
        }
        forget(id, now);
    }

    private boolean isSlow(Call call, long now) {
        if (quickestByTask.size() > MAX_REMEMBERED_TASKS) {
            quickestByTask.clear();
        }
        long latency = now - call.start();
        return latency > Math.max(MIN_SLOW_MILLIS, SLOW_FACTOR * quickestByTask.merge(call.task(), latency, Math::min));
    }

    /** Whether the call has overtaken more than a few earlier calls, or more than a few later calls have overtaken it. */
    private boolean isOutOfOrder(Call call) {
        long laterEnded = nextCallNumber - call.number() - inOrder.tailMap(call.number()).size();
        return inOrder.headMap(call.number()).size() > MAX_OVERTAKEN || laterEnded > MAX_OVERTAKEN;
    }

    /** Ends a call that says nothing about the provider's load. */
    void forget(long id, long now) {
        var call = calls.remove(id);
        if (call != null) {
            inOrder.remove(call.number());
            lastUse = now;
        }
    }
}
