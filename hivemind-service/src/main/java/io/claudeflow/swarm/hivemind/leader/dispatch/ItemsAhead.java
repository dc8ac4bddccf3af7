package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.scheduler.Placement;
import io.claudeflow.swarm.hivemind.scheduler.Scheduler;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives an agent that finishes the scripts of a subtask's items quickly the next ones before it has a free slot. It then need not wait for the ledger
 * between two items, and one entry of the log holds many results and assignments. The agent gives back what it has not begun after a moment.
 */
final class ItemsAhead {
    private static final int MAX_ITEMS = 32;
    /** An agent gets half as many items ahead as it has finished in this time. A slower item does not count. */
    private static final long WINDOW_MILLIS = 200;

    private final LedgerView view;
    private final Scheduler scheduler;
    private final Map<String, Pace> byAgent = new HashMap<>();

    /**
     * @param prefix the beginning of the paths of the subtask's items
     * @param ends the logged milliseconds at which the agent has finished its last items
     */
    private record Pace(String taskUid, String prefix, Deque<Long> ends) {
        boolean covers(StepKey step) {
            return step.taskUid().equals(taskUid) && step.path().startsWith(prefix);
        }

        int itemsAhead(long now) {
            while (!ends.isEmpty() && (ends.size() > 2 * MAX_ITEMS || now - ends.element() > WINDOW_MILLIS)) {
                ends.remove();
            }
            return ends.size() / 2;
        }
    }

    ItemsAhead(LedgerView view, Scheduler scheduler) {
        this.view = view;
        this.scheduler = scheduler;
    }

    /** An agent has reported the success of a step that it holds. */
    void succeeded(Task task, StepKey step, String agentUid, long durationMillis, long now) {
        if (durationMillis > WINDOW_MILLIS || !allowsIt(task, step.path())) {
            return;
        }
        var pace = byAgent.get(agentUid);
        if (pace == null || !pace.covers(step)) {
            pace = new Pace(step.taskUid(), step.path().substring(0, step.path().lastIndexOf('/') + 1),
                    new ArrayDeque<>());
            byAgent.put(agentUid, pace);
        }
        pace.ends().add(now);
    }

    /** The ledger cannot tell whether a lost agent had begun such an item, so an item that must not run twice is never given ahead. */
    private static boolean allowsIt(Task task, String path) {
        return !task.spec().onlyConverses(path) && task.mayReportStartLate(path)
                && task.spec().retries().onLost() != OnLost.NEVER;
    }

    /** Takes at most that many waiting items for agents that have no free slot. */
    List<Placement> place(int max, long now) {
        var placed = new ArrayList<Placement>();
        byAgent.forEach((agentUid, pace) -> {
            int extra = pace.itemsAhead(now);
            while (placed.size() < max) {
                var next = scheduler.placeAhead(agentUid, extra, step -> pace.covers(step) && isUntried(step));
                if (next == null) {
                    break;
                }
                // The return of an item raises the sequence number, so its next ticket is another one, also under another leader.
                placed.add(new Placement(next.step(), next.to().withTicket(view.seq()), false));
            }
        });
        byAgent.values().removeIf(pace -> pace.ends().isEmpty());
        return placed;
    }

    /** The loss of its agent costs an item that was given ahead no retry. So that an item which crashes agents still fails, that happens only once. */
    private boolean isUntried(StepKey key) {
        var task = view.task(key.taskUid());
        var step = task == null ? null : task.step(key.path());
        return step != null && step.assignment() == null && step.checkpoint() == null;
    }
}
