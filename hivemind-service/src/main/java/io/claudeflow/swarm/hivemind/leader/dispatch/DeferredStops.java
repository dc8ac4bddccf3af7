package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Suspensions;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The conversations of suspended tasks that have not been told to stop yet. One is told when it asks for its next call, because it has then stored
 * the last answer and the work of its tools. Times are monotonic milliseconds.
 */
public final class DeferredStops {
    /** By this time, the gateways have reported their calls to a new leader. */
    private static final long MIN_GRACE_MILLIS = 5_000;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final LedgerView view;
    private final BiConsumer<Task, Step> stop;
    /** The time since which each has had no call in flight. */
    private final Map<StepKey, Long> idleSince = new HashMap<>();

    DeferredStops(LedgerView view, BiConsumer<Task, Step> stop) {
        this.view = view;
        this.stop = stop;
    }

    /** Stops a step now, or when it has finished its call. */
    void request(Task task, Step step) {
        if (Suspensions.finishesCall(task, step)) {
            idleSince.putIfAbsent(task.key(step), UNKNOWN);
        } else {
            stop.accept(task, step);
        }
    }

    /**
     * A step without a call gets its task's grace period for a tool, and no more.
     *
     * @param calls whether a step has a call in flight
     * @param heldBack whether a step has asked for a call that it may not make
     */
    public void tick(long now, Predicate<StepKey> calls, Predicate<StepKey> heldBack) {
        for (var key : List.copyOf(idleSince.keySet())) {
            var task = view.task(key.taskUid());
            var step = view.held(key);
            long since = Math.min(now, idleSince.getOrDefault(key, UNKNOWN));
            if (task == null || step == null) {
                idleSince.remove(key);
            } else if (task.termination() == null && calls.test(key)) {
                idleSince.put(key, UNKNOWN);
            } else if (task.termination() != null || heldBack.test(key)
                    || now - since >= Math.max(MIN_GRACE_MILLIS, task.spec().timeouts().grace().toMillis())) {
                idleSince.remove(key);
                stop.accept(task, step);
            } else {
                idleSince.put(key, since);
            }
        }
    }
}
