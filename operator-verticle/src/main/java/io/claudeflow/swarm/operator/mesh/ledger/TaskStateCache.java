package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.mesh.hivemind.HivemindReply.TaskPage;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Latest task states from the ledger's change stream. Acknowledged states are dropped, so the cache stays small. Any thread. */
public final class TaskStateCache {
    private final LedgerEventRouter.Listener listener;
    private final Map<String, TaskState> states = new HashMap<>();
    private final Map<String, Integer> running = new HashMap<>();
    private final Set<String> orphans = new HashSet<>();
    private long position;

    public TaskStateCache(LedgerEventRouter.Listener listener) {
        this.listener = listener;
    }

    /** Applies a page of changes. */
    public void heard(TaskPage page) {
        Set<String> loads;
        synchronized (this) {
            var before = Map.copyOf(running);
            page.tasks().forEach(this::put);
            page.gone().forEach(this::drop);
            page.gone().forEach(orphans::remove);
            position = page.nextSeq();
            loads = changed(before, running);
        }
        loads.forEach(agent -> listener.heard(LedgerEventRouter.AGENT_LOAD_CHANGED, agent));
        page.tasks().forEach(task -> endOfOrphan(task.taskUid()));
        page.tasks()
                .stream()
                .filter(task -> task.origin() == TaskOrigin.KUBERNETES)
                .forEach(task -> listener.heard(LedgerEventRouter.TASK_CHANGED, task.name()));
    }

    private static Set<String> changed(Map<String, Integer> before, Map<String, Integer> after) {
        var names = new HashSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> before.getOrDefault(name, 0).equals(after.getOrDefault(name, 0)));
        return names;
    }

    /** Clears the cache: the stream starts again at 0. */
    public void resync() {
        synchronized (this) {
            states.clear();
            running.clear();
            position = 0;
        }
        listener.heard(LedgerEventRouter.LEDGER_RESYNCED);
    }

    public synchronized Optional<TaskState> get(String taskUid) {
        return Optional.ofNullable(states.get(taskUid));
    }

    /** UIDs of the ledger's tasks; null before the first page has arrived. */
    synchronized @Nullable Set<String> uids() {
        return position == 0 ? null : Set.copyOf(states.keySet());
    }

    /** The task's SwarmTask is gone: its final state has to be acknowledged without a status write. */
    public void orphaned(String taskUid) {
        synchronized (this) {
            orphans.add(taskUid);
        }
        endOfOrphan(taskUid);
    }

    private void endOfOrphan(String taskUid) {
        synchronized (this) {
            var state = states.get(taskUid);
            if (state == null || !state.phase().terminal() || !orphans.remove(taskUid)) {
                return;
            }
        }
        listener.heard(LedgerEventRouter.ORPHAN_ENDED, taskUid);
    }

    /** Drops a state that was acknowledged, unless a newer one has arrived. */
    public synchronized void acknowledged(String taskUid, long seq) {
        var state = states.get(taskUid);
        if (state != null && state.seq() <= seq) {
            drop(taskUid);
        }
    }

    /** Sequence number that the next request starts from. */
    public synchronized long position() {
        return position;
    }

    /** Number of SwarmTasks that an agent runs, by the agent's name. Tasks of other clients are not in the stream. */
    public synchronized int runningOn(String agent) {
        return running.getOrDefault(agent, 0);
    }

    private void put(TaskState state) {
        drop(state.taskUid());
        states.put(state.taskUid(), state);
        if (state.phase() == TaskPhase.RUNNING) {
            state.agents().forEach(agent -> running.merge(agent, 1, Integer::sum));
        }
    }

    private void drop(String taskUid) {
        var before = states.remove(taskUid);
        if (before != null && before.phase() == TaskPhase.RUNNING) {
            before.agents().forEach(agent -> running.computeIfPresent(agent, (_, n) -> n > 1 ? n - 1 : null));
        }
    }
}
