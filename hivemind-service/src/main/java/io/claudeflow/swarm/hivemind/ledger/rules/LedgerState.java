package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerChange;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.hivemind.ledger.client.Clients;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchVote;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.swarm.Decisions;
import io.claudeflow.swarm.hivemind.ledger.swarm.Drain;
import io.claudeflow.swarm.hivemind.ledger.swarm.Membership;
import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.hivemind.ledger.swarm.Register;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.RetryBudget;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskChangeLog;
import io.claudeflow.swarm.hivemind.ledger.task.TaskTotals;
import io.claudeflow.swarm.hivemind.ledger.task.Tombstone;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskTransition;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.DecisionTransitions;
import io.claudeflow.swarm.voting.Voter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger's mutable state: tasks and agents with all indexes over them. Each change of a task goes through {@link #put} or
 * {@link #forget}, which update the indexes, give the change a sequence number and record it for the leader.
 */
final class LedgerState implements PatchVote.Store {
    private final AgentRoster roster = new AgentRoster();
    private final Map<String, Task> tasks = new HashMap<>();
    final AssignedSteps held = new AssignedSteps();
    final Deadlines deadlines = new Deadlines();
    private final FinishedTasks finished = new FinishedTasks();
    private final TaskChangeLog tail;
    final Clients clients = new Clients();
    final RunHistories histories;
    final Registers registers;
    final LlmLedger llm;
    private final List<LedgerChange> changes = new ArrayList<>();

    final long epoch;
    private long seq;
    private long nextIndex;
    long time;
    long wallMillis;
    long salt;
    long leaseMillis;
    private RetryBudget retries;
    private @Nullable Trust trust;
    private @Nullable Drain drain;
    private @Nullable Membership membership;
    private SwarmSettings settings;
    private TaskTotals totals;
    private final Decisions decisions;
    private Queen queen;

    LedgerState(LedgerImage image) {
        var header = image.header();
        epoch = header.epoch();
        time = header.time();
        leaseMillis = header.leaseMillis();
        nextIndex = header.nextIndex();
        retries = header.retries();
        trust = header.trust();
        drain = header.drain();
        membership = header.membership();
        settings = header.settings();
        totals = header.totals();
        tail = new TaskChangeLog(header.horizon());
        queen = image.decisions().queen();
        decisions = new Decisions(image.decisions());
        decisions.all().forEach(deadlines::add);
        histories = new RunHistories(image.histories());
        registers = new Registers(image.registers());
        llm = new LlmLedger(image, changes::add);
        image.tombstones().forEach(this::bury);
        image.agents().forEach(roster::put);
        for (var task : image.tasks()) {
            tasks.put(task.uid(), task);
            clients.entered(task);
            index(null, task);
        }
        image.clients().forEach(clients::restore);
        seq = header.seq();
    }

    LedgerImage image() {
        var header = new LedgerImage.Header(epoch, seq, time, tail.horizon(), nextIndex, leaseMillis,
                retries, trust, drain, membership, settings, totals);
        return new LedgerImage(header, agents(),
                tasks.values().stream().sorted(Comparator.comparing(Task::uid)).toList(),
                Stream.concat(tail.tombstones().stream(), clients.tombstones().stream())
                        .sorted(Comparator.comparingLong(Tombstone::seq))
                        .toList(),
                clients.sessions(), decisions.image(queen), histories.all(), registers.all(), llm.image());
    }

    // Tasks.

    @Override
    public @Nullable Task task(String uid) {
        return tasks.get(uid);
    }

    List<Task> tasks() {
        return tasks.values().stream().sorted(Comparator.comparing(Task::uid)).toList();
    }

    boolean buried(String uid) {
        return tail.tombstone(uid) != null || clients.tombstone(uid) != null;
    }

    /** Stores a task's new state under a new sequence number. */
    @Override
    public void put(Task changed) {
        var before = tasks.get(changed.uid());
        var after = before != null && changed.seq() == before.seq() ? changed.at(++seq) : changed;
        tasks.put(after.uid(), after);
        if (before == null) {
            clients.entered(after);
        }
        index(before, after);
        llm.changed(before, after);
        if (after.terminal() && (before == null || !before.terminal())) {
            totals = totals.ended(after);
        }
        changes.add(new LedgerChange.TaskChanged(after));
    }

    /** Removes a task and leaves a tombstone, for readers of the change log and for a repeated submission. */
    void forget(Task task) {
        takeOut(task);
        var tombstone = new Tombstone(task.uid(), ++seq, time, task.about().origin());
        bury(tombstone);
        changes.add(new LedgerChange.TaskGone(tombstone));
    }

    /** Removes a task that its client has settled; the session's settled number replaces the tombstone. */
    void settle(Task task) {
        takeOut(task);
        changes.add(new LedgerChange.TaskSettled(task.uid()));
    }

    private void takeOut(Task task) {
        tasks.remove(task.uid());
        unindex(task, task.steps());
        finished.remove(task);
        clients.left(task);
        tail.left(task);
        llm.left(task.uid(), tasks::containsKey);
    }

    private void bury(Tombstone tombstone) {
        switch (tombstone.origin()) {
            case KUBERNETES -> tail.bury(tombstone);
            case CLIENT -> clients.bury(tombstone);
        }
    }

    /** Adds a transition with a new sequence number to a task; the caller stores it with {@link #put}. */
    @Override
    public Task note(Task task, String kind, @Nullable Assignment who, int attempt, String message) {
        return task.with(
                new TaskTransition(++seq, wall(), kind, who == null ? null : who.agentName(), attempt, message));
    }

    private void index(@Nullable Task before, Task after) {
        if (before != null) {
            unindex(before, before.stepsUnlike(after));
            if (before.terminal()) {
                finished.remove(before);
            }
        }
        var steps = after.stepsUnlike(before);
        deadlines.add(after, steps);
        steps.forEach(step -> held.add(after, step));
        if (after.terminal() && after.about().origin() == TaskOrigin.CLIENT) {
            finished.add(after);
            clients.ended(after);
        }
        tail.changed(before, after);
    }

    private void unindex(Task task, List<Step> steps) {
        deadlines.remove(task, steps);
        steps.forEach(step -> held.remove(task, step));
    }

    // Agents.

    @Nullable
    Agent agent(String uid) {
        return roster.get(uid);
    }

    @Nullable
    Agent agentOfPod(String podUid) {
        return roster.ofPod(podUid);
    }

    List<Agent> agents() {
        return roster.all();
    }

    long newIndex() {
        return nextIndex++;
    }

    void declare(AgentDeclaration declaration, long index, boolean lost) {
        var agent = new Agent(declaration, index, ++seq, lost);
        roster.put(agent);
        changes.add(new LedgerChange.AgentDeclared(agent));
    }

    void presence(Agent agent) {
        roster.put(agent);
        changed(new LedgerChange.PresenceChanged(agent));
    }

    void remove(Agent agent) {
        roster.remove(agent.uid());
        changed(new LedgerChange.AgentGone(agent.uid()));
    }

    /** The agent that should be queen; null: the topology has no agent. */
    @Nullable
    Agent heir() {
        return roster.heir();
    }

    Queen queen() {
        return queen;
    }

    void queen(Queen next) {
        queen = next;
        changed(new LedgerChange.QueenChanged(next));
    }

    // Decisions.

    @Override
    public @Nullable Decision decision(String id) {
        return decisions.get(id);
    }

    Stream<Decision> decisions() {
        return decisions.all().stream();
    }

    int openDecisions() {
        return decisions.open();
    }

    /** Stores a decision's new state under a new sequence number. */
    @Override
    public void put(Decision changed) {
        var after = changed.at(++seq);
        var before = decisions.put(after);
        if (before != null) {
            deadlines.remove(before);
        }
        deadlines.add(after);
        changes.add(new LedgerChange.DecisionChanged(after));
    }

    void remove(Decision closed) {
        decisions.remove(closed);
        changed(new LedgerChange.DecisionGone(closed.id()));
    }

    /** Transitions of decisions at the present time and with the present queen. */
    @Override
    public DecisionTransitions transitions() {
        var first = roster.get(queen.agentUid());
        return new DecisionTransitions(time, wall(),
                first == null ? null : new Voter(first.uid(), first.name(), Voter.ONE, true, first.lost()));
    }

    private void changed(LedgerChange change) {
        seq++;
        changes.add(change);
    }

    // The rest.

    @Nullable
    Trust trust() {
        return trust;
    }

    void trust(Trust next) {
        trust = next;
        changed(new LedgerChange.TrustChanged(next));
    }

    @Nullable
    Drain drain() {
        return drain;
    }

    void drain(Drain next) {
        drain = next;
        changed(new LedgerChange.DrainChanged(next));
    }

    @Nullable
    Membership membership() {
        return membership;
    }

    void membership(Membership next) {
        membership = next;
        changed(new LedgerChange.MembershipChanged(next));
    }

    SwarmSettings settings() {
        return settings;
    }

    void settings(SwarmSettings next) {
        settings = next;
        changed(new LedgerChange.ArrangementChanged(next));
    }

    void put(Register next) {
        registers.put(next);
        changed(new LedgerChange.RegisterChanged(next));
    }

    long seq() {
        return seq;
    }

    void submitted() {
        retries = retries.at(time).submitted();
    }

    /** The milliseconds that a failed step waits; its retry is taken from the budget. */
    long takeBackoff(Task task, Step step) {
        long seed = salt ^ ((long) task.uid().hashCode() << 32) ^ step.begun();
        var backoff = retries.backoff(task.spec().retries(), step.charged(), seed, time);
        retries = backoff.left();
        return backoff.millis();
    }

    /** The present wall-clock time, as shown to people. */
    Instant wall() {
        return Instant.ofEpochMilli(wallMillis);
    }

    /** Removes tasks of clients that are settled, too old or too many, old decisions, tombstones and sessions. */
    void expire() {
        for (var uid : clients.takeSettledEnds()) {
            Optional.ofNullable(tasks.get(uid)).ifPresent(this::settle);
        }
        for (var task = finished.due(time); task != null; task = finished.due(time)) {
            forget(task);
        }
        for (var old = decisions.leaving(time); old != null; old = decisions.leaving(time)) {
            remove(old);
        }
        tail.expire(time);
        clients.expire(time);
    }

    /** Ends an entry: its results, with the changes since the last one. */
    ApplyResult applied(List<LedgerResult> results) {
        var applied = new ApplyResult(results, changes, seq, time, tail.horizon(), nextDeadline(), totals);
        changes.clear();
        return applied;
    }

    /** The next deadline, the drain's included. */
    long nextDeadline() {
        var first = deadlines.first();
        long next = first == null ? Step.NEVER : first.time();
        return drain == null || drain.drained() ? next : Math.min(next, drain.deadline());
    }
}
