package io.claudeflow.swarm.hivemind.leader.llm;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * How many calls one provider gets at once. The limit begins at its maximum, because a slow start would cost a table several rounds of answers.
 * It shrinks when the provider refuses calls for its load, and when a server lets them wait in a queue. Times are monotonic milliseconds. Pure.
 */
final class CallLimit {
    /** A subtask with a higher parallelism raises it while it has calls. */
    static final int DEFAULT_MAX = 256;
    /** With these two steps the limit grows as long as fewer than a fifth of the calls are refused. */
    private static final double GROWTH = 0.5;
    private static final double REFUSAL_COST = 2;
    /** A queue of this length does no harm, and keeps a server with several slots busy. */
    private static final int MIN_FOR_QUEUE = 16;
    /**
     * A server queues if this many answers in a row are slow, and come about in the order of their calls. The slow answers of a provider that
     * works on all calls at once are overtaken by quicker ones instead.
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
    /** The tasks differ in the length of their answers, so each is compared with itself. */
    private final Map<String, Long> quickestByTask = new HashMap<>();
    private double limit = Double.POSITIVE_INFINITY;
    private int max = DEFAULT_MAX;
    private long started;
    private long lastUse;
    private int queuedInARow;

    private record Call(long number, String task, long start) {}

    /** @param parallelism of the caller's subtask; 0: it has none */
    int allowed(int parallelism) {
        return (int) Math.min(limit, Math.max(max, parallelism));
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
        var call = new Call(started++, task, now);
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
        boolean queued = isSlow(call, now) && calls.size() >= MIN_FOR_QUEUE && !isOutOfOrder(call);
        queuedInARow = queued ? queuedInARow + 1 : 0;
        if (queuedInARow == QUEUED_IN_A_ROW) {
            queuedInARow = 0;
            limit = Math.min(limit, Math.max(MIN_FOR_QUEUE, Math.min(capacity(), calls.size()) / 2));
        } else if (!queued) {
            limit = limit + GROWTH >= max ? Double.POSITIVE_INFINITY : limit + GROWTH;
        }
        forget(id, now);
    }

    private boolean isSlow(Call call, long now) {
        if (quickestByTask.size() > MAX_REMEMBERED_TASKS) {
            quickestByTask.clear();
        }
        long took = now - call.start();
        return took > Math.max(MIN_SLOW_MILLIS, SLOW_FACTOR * quickestByTask.merge(call.task(), took, Math::min));
    }

    /** Whether it has overtaken more than a few calls, or was overtaken by them. */
    private boolean isOutOfOrder(Call call) {
        long laterEnded = started - call.number() - inOrder.tailMap(call.number()).size();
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
