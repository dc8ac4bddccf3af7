package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.hivemind.ledger.task.LedgerBytes;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.voting.Decision;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The running sums of {@link LedgerBytes} over a {@link LedgerView}. A change of a task costs as much as the steps that it changes. */
public final class LedgerSize {
    private final Map<String, Entry> tasks = new HashMap<>();
    private final Map<String, Long> decisions = new HashMap<>();
    private final Map<String, Long> accounts = new HashMap<>();
    private final Map<String, Long> pauses = new HashMap<>();
    /** Weighing a decision reads all its ballots, so a new ballot only marks it. */
    private final Map<String, Decision> changedDecisions = new HashMap<>();
    private final TreeMap<Long, Entry> endedOfClients = new TreeMap<>();
    private long total;
    private long endedClientTaskBytes;
    private long endedSwarmTaskBytes;
    private int endedSwarmTasks;
    private long interimBytes;

    /** A task with the bytes of what was submitted, and of what agents have reported since. */
    public record Entry(Task task, long submitted, long reported) {
        public long bytes() {
            return submitted + reported;
        }
    }

    LedgerSize() {}

    @SuppressWarnings("ReferenceEquality") // Comparing the specs would read them.
    void put(Task task) {
        var before = tasks.get(task.uid());
        var entry = before == null || before.task().spec() != task.spec()
                ? new Entry(task, LedgerBytes.submitted(task.about()), LedgerBytes.reported(task, task.steps()))
                : new Entry(task, before.submitted(),
                        before.reported() + LedgerBytes.reported(task, task.stepsUnlike(before.task()))
                                - LedgerBytes.reported(before.task(), before.task().stepsUnlike(task)));
        if (before != null) {
            count(before, -1);
        }
        tasks.put(task.uid(), entry);
        count(entry, 1);
    }

    void removeTask(String uid) {
        var last = tasks.remove(uid);
        if (last != null) {
            count(last, -1);
        }
    }

    private void count(Entry entry, int sign) {
        var task = entry.task();
        total += sign * entry.bytes();
        if (!task.terminal()) {
            interimBytes += sign * entry.reported();
        } else if (task.about().origin() == TaskOrigin.KUBERNETES) {
            endedSwarmTaskBytes += sign * entry.bytes();
            endedSwarmTasks += sign;
        } else {
            endedClientTaskBytes += sign * entry.bytes();
            endedOfClients.compute(task.seq(), (_, _) -> sign > 0 ? entry : null);
        }
    }

    void put(Decision decision) {
        if (decisions.containsKey(decision.id())) {
            changedDecisions.put(decision.id(), decision);
        } else {
            weigh(decision);
        }
    }

    void removeDecision(String id) {
        changedDecisions.remove(id);
        replace(decisions, id, null);
    }

    /** Null: it has been removed. */
    void putAccount(String id, @Nullable Account account) {
        replace(accounts, id, account == null ? null : LedgerBytes.of(account));
    }

    /** Null: it has been removed. */
    void putPause(String key, @Nullable Pause pause) {
        replace(pauses, key, pause == null ? null : LedgerBytes.of(pause));
    }

    private void replace(Map<String, Long> sizes, String key, @Nullable Long bytes) {
        var before = bytes == null ? sizes.remove(key) : sizes.put(key, bytes);
        total += Objects.requireNonNullElse(bytes, 0L) - Objects.requireNonNullElse(before, 0L);
    }

    /** Adds the ballots since the last call to the total. */
    public void countBallots() {
        changedDecisions.values().forEach(this::weigh);
        changedDecisions.clear();
    }

    private void weigh(Decision decision) {
        replace(decisions, decision.id(), LedgerBytes.of(decision));
    }

    public long total() {
        return total;
    }

    /** The results and checkpoints of tasks that have not ended. */
    public long interimBytes() {
        return interimBytes;
    }

    /** One task's part of that. */
    public long interimBytes(String uid) {
        var entry = tasks.get(uid);
        return entry == null || entry.task().terminal() ? 0 : entry.reported();
    }

    public long endedSwarmTaskBytes() {
        return endedSwarmTaskBytes;
    }

    public int endedSwarmTasks() {
        return endedSwarmTasks;
    }

    public long endedClientTaskBytes() {
        return endedClientTaskBytes;
    }

    /** In the order in which they ended. */
    public Collection<Entry> endedClientTasks() {
        return endedOfClients.values();
    }

    /** The task with the largest part of {@link #interimBytes()}. Looks at every task. */
    public Optional<Entry> largestUnfinished() {
        return tasks.values()
                .stream()
                .filter(entry -> !entry.task().terminal())
                .max(Comparator.comparingLong(Entry::reported));
    }
}
