package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.client.Clients;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.swarm.Decisions;
import io.claudeflow.swarm.hivemind.ledger.swarm.Drain;
import io.claudeflow.swarm.hivemind.ledger.swarm.Membership;
import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskChangeLog;
import io.claudeflow.swarm.hivemind.ledger.task.TaskTotals;
import io.claudeflow.swarm.hivemind.ledger.task.Tombstone;
import io.claudeflow.swarm.mesh.hivemind.DecisionState;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.voting.Decision;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The leader's copy of the ledger: starts from an image and follows the changes. Threads: confined to the leader's context. */
public final class LedgerView {
    private final Map<String, Agent> agents = new HashMap<>();
    private final Map<String, String> agentOfPod = new HashMap<>();
    private final Map<String, Task> tasks = new HashMap<>();
    private final TaskChangeLog tail;
    private final LedgerSize size = new LedgerSize();
    /** Holds only the tombstones of clients' tasks, for as long as the ledger does. */
    private final Clients clients = new Clients();
    private final long epoch;
    private @Nullable Trust trust;
    private @Nullable Drain drain;
    private @Nullable Membership membership;
    private SwarmSettings settings;
    private final Decisions decisions;
    private final Registers registers;
    private final LlmRecords llm;
    private Queen queen;
    private long seq;
    private long credentials;
    private long time;
    private long nextDeadline;
    private TaskTotals totals;

    public LedgerView(LedgerImage image, long nextDeadline) {
        var header = image.header();
        epoch = header.epoch();
        trust = header.trust();
        drain = header.drain();
        membership = header.membership();
        settings = header.settings();
        seq = header.seq();
        time = header.time();
        totals = header.totals();
        queen = image.decisions().queen();
        decisions = new Decisions(image.decisions());
        registers = new Registers(image.registers());
        llm = new LlmRecords(image.llm());
        this.nextDeadline = nextDeadline;
        tail = new TaskChangeLog(header.horizon());
        image.tombstones().forEach(this::bury);
        image.agents().forEach(this::put);
        for (var task : image.tasks()) {
            tasks.put(task.uid(), task);
            tail.changed(null, task);
            size.put(task);
        }
        decisions.all().forEach(size::put);
        image.llm().accounts().forEach(account -> size.putAccount(account.id(), account));
        image.llm().pauses().forEach(pause -> size.putPause(pause.key(), pause));
    }

    /** Applies one change; call {@link #applied} after the last change of an entry. */
    public void take(LedgerChange change) {
        switch (change) {
            case LedgerChange.TaskChanged(var task) -> {
                tail.changed(tasks.put(task.uid(), task), task);
                size.put(task);
            }
            case LedgerChange.TaskGone(var tombstone) -> {
                left(tombstone.taskUid());
                bury(tombstone);
            }
            case LedgerChange.TaskSettled(var uid) -> left(uid);
            case LedgerChange.DecisionChanged(var decision) -> {
                decisions.put(decision);
                size.put(decision);
            }
            case LedgerChange.DecisionGone(var id) -> {
                var last = decisions.get(id);
                if (last != null) {
                    decisions.remove(last);
                    size.removeDecision(id);
                }
            }
            case LedgerChange.QueenChanged(var next) -> queen = next;
            case LedgerChange.AgentDeclared(var agent) -> {
                put(agent);
                credentials++;
            }
            case LedgerChange.PresenceChanged(var agent) -> put(agent);
            case LedgerChange.AgentGone(var uid) -> {
                var last = agents.remove(uid);
                if (last != null) {
                    agentOfPod.remove(last.declaration().podUid(), uid);
                }
                credentials++;
            }
            case LedgerChange.TrustChanged(var next) -> {
                trust = next;
                credentials++;
            }
            case LedgerChange.DrainChanged(var next) -> drain = next;
            case LedgerChange.MembershipChanged(var next) -> membership = next;
            case LedgerChange.ArrangementChanged(var next) -> settings = next;
            case LedgerChange.RegisterChanged(var next) -> registers.put(next);
            case LedgerChange.AccountChanged next -> {
                llm.take(next);
                size.putAccount(next.id(), next.account());
            }
            case LedgerChange.PauseChanged next -> {
                llm.take(next);
                size.putPause(next.key(), next.pause());
            }
        }
    }

    private void left(String uid) {
        var last = tasks.remove(uid);
        if (last != null) {
            tail.left(last);
            size.removeTask(uid);
        }
    }

    private void bury(Tombstone tombstone) {
        switch (tombstone.origin()) {
            case KUBERNETES -> tail.bury(tombstone);
            case CLIENT -> clients.bury(tombstone);
        }
    }

    private void put(Agent agent) {
        var last = agents.put(agent.uid(), agent);
        if (last != null) {
            agentOfPod.remove(last.declaration().podUid(), agent.uid());
        }
        agentOfPod.put(agent.declaration().podUid(), agent.uid());
    }

    /** Ends an entry after all its changes were taken. */
    public void applied(ApplyResult entry) {
        seq = entry.seq();
        time = entry.time();
        nextDeadline = entry.nextDeadline();
        totals = entry.totals();
        tail.dropUpTo(entry.horizon());
        clients.expire(time);
    }

    public @Nullable Task task(String uid) {
        return tasks.get(uid);
    }

    public Collection<Task> tasks() {
        return tasks.values();
    }

    /** Whether a client's task was removed recently before its client settled it. */
    public boolean forgotten(String uid) {
        return clients.tombstone(uid) != null;
    }

    /** The step with that task and path, if that attempt is the present one and an agent holds it; else null. */
    public @Nullable Step held(StepKey key) {
        var task = tasks.get(key.taskUid());
        var step = task == null ? null : task.step(key.path());
        return step != null && step.begun() == key.attempt() && step.phase().held() ? step : null;
    }

    public @Nullable Agent agent(String uid) {
        return agents.get(uid);
    }

    public Collection<Agent> agents() {
        return agents.values();
    }

    public @Nullable Agent agentOfPod(String podUid) {
        var uid = agentOfPod.get(podUid);
        return uid == null ? null : agents.get(uid);
    }

    public @Nullable Trust trust() {
        return trust;
    }

    /** Grows with every agent that is declared or removed, and with every change of trust. */
    public long credentials() {
        return credentials;
    }

    public @Nullable Drain drain() {
        return drain;
    }

    /** How many replicas the group should have; null: not set yet. */
    public @Nullable Membership membership() {
        return membership;
    }

    public SwarmSettings settings() {
        return settings;
    }

    /** A task's state in the form that is sent over the event bus, with its decision if several agents do it. */
    public TaskState state(Task task) {
        var models = llm.isEmpty() ? null : llm.state(task.uid());
        var decision = decisions.get(task.uid());
        var state = models == null ? TaskStates.of(task, decision) : TaskStates.of(task, decision).with(models);
        if (task.spec().strategy() != Strategy.CONSENSUS) {
            return state;
        }
        return state.with(decision == null
                ? new DecisionState(task.uid(), "Electing", null, null, null,
                        "Too few agents that match are there.")
                : Decisions.state(decision));
    }

    public @Nullable Decision decision(String id) {
        return decisions.get(id);
    }

    public Collection<Decision> decisions() {
        return decisions.all();
    }

    /** Number of decisions that have not closed. */
    public int openDecisions() {
        return decisions.open();
    }

    /** Number of decisions closed under any leader, by mode and outcome: {@code majority/Approved}. */
    public Map<String, Long> closedDecisions() {
        return decisions.totals();
    }

    public LedgerSize size() {
        return size;
    }

    public Queen queen() {
        return queen;
    }

    public LlmRecords llm() {
        return llm;
    }

    public Registers registers() {
        return registers;
    }

    /** Totals of the tasks that have ended. */
    public TaskTotals totals() {
        return totals;
    }

    public long epoch() {
        return epoch;
    }

    public long seq() {
        return seq;
    }

    /** Logged milliseconds of the last entry. */
    public long time() {
        return time;
    }

    /** Logged milliseconds of the first open deadline, {@link Step#NEVER}: none. */
    public long nextDeadline() {
        return nextDeadline;
    }

    /** Tasks of origin KUBERNETES changed after {@code fromSeq}; null: ask again from 0. From 0 the page is the complete list. */
    public @Nullable Changes changes(long fromSeq, int max) {
        var page = tail.page(fromSeq, max, seq);
        if (page == null) {
            return null;
        }
        var changed = page.tasks().stream().map(uid -> Objects.requireNonNull(tasks.get(uid))).toList();
        return new Changes(changed, page.gone(), page.next());
    }

    /** A page of the change log. */
    public record Changes(List<Task> tasks, List<String> gone, long next) {}
}
