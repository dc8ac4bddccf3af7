package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Chooses the SwarmTasks that stay in the ledger after their end, so that people can list their items and run them again. When there are
 * too many, completed tasks without subtasks or candidates go first, because their status says everything; then those that ended first. Any thread.
 */
final class KeptTasks {
    static final int MAX_TASKS = 1_000;
    static final long BYTES = 32L << 20;

    private final Map<String, Kept> byUid = new HashMap<>();
    private final TreeSet<Kept> order = new TreeSet<>(
            Comparator.comparing(Kept::valuable).thenComparingLong(Kept::seq).thenComparing(Kept::taskUid));
    private long bytes;

    record Kept(String taskUid, long seq, long bytes, boolean valuable) {}

    /**
     * Keeps a task that has ended, and returns those that the ledger may drop for it. Together they take at most a quarter of the ledger's
     * limit. The last valuable one may take three quarters, which is still below the warning level.
     */
    synchronized List<Kept> keep(TaskState state, long ledgerLimit) {
        forget(state.taskUid());
        var kept = new Kept(state.taskUid(), state.seq(), state.size(),
                state.phase() != TaskPhase.COMPLETED || !state.subtasks().isEmpty() || state.decision() != null);
        byUid.put(kept.taskUid(), kept);
        order.add(kept);
        bytes += kept.bytes();
        var dropped = new ArrayList<Kept>();
        while (order.size() > MAX_TASKS
                || bytes > (order.size() > 1 ? Math.min(BYTES, ledgerLimit / 4) : ledgerLimit / 4 * 3)) {
            dropped.add(order.first());
            forget(order.first().taskUid());
        }
        return dropped;
    }

    /** The task runs again, or was deleted. */
    synchronized void forget(String taskUid) {
        var kept = byUid.remove(taskUid);
        if (kept != null) {
            order.remove(kept);
            bytes -= kept.bytes();
        }
    }
}
