package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.leader.connections.AgentFrames;
import io.claudeflow.swarm.hivemind.leader.connections.AgentSession;
import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.leader.connections.ProgressThrottle;
import io.claudeflow.swarm.hivemind.leader.term.Admission;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.AgentTransport;
import io.claudeflow.swarm.hivemind.scheduler.Placement;
import io.claudeflow.swarm.hivemind.scheduler.PlacementPreference;
import io.claudeflow.swarm.hivemind.scheduler.Scheduler;
import io.claudeflow.swarm.hivemind.scheduler.Slot;
import io.claudeflow.swarm.hivemind.topology.Positions;
import io.claudeflow.swarm.hivemind.topology.Ring;
import io.claudeflow.swarm.mesh.hivemind.StepDuration;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Brings waiting steps to agents: proposes assignments, sends committed ones to the agents, and tells an agent when to stop a step or that
 * it no longer holds it. Every frame follows from the difference between two states of a task, so a change is acted on exactly once,
 * whatever caused it.
 */
public final class Dispatcher {
    /** Most assignments that are being written at a time; further steps wait for one to complete. */
    private static final int MAX_PROPOSED = 1_024;
    /** Ticks between two choices of an agent for hedges: about a second. */
    private static final int HEDGE_TICKS = 20;

    private final LedgerView view;
    private final Admission admission;
    private final ResultThrottle throttle;
    private final TermProposer log;
    private final ConnectedAgents sessions;
    private final StepSender sender;
    private final Scheduler scheduler;
    private final StepsByAgent stepsByAgent;
    private final ProgressThrottle progress;

    private final List<Placement> refused = new ArrayList<>();
    /** Places taken by proposals that are still being written. */
    private final Map<Slot, Integer> reserved = new HashMap<>();

    /** Steps that the topology restricts to one agent or team. */
    private final Set<StepKey> bound = new LinkedHashSet<>();
    private final Cordons cordons;
    /** Attempts whose success is being written, and whose places are free already, with the UIDs of their agents. */
    private final Map<StepKey, String> freed = new HashMap<>();
    private final TopologyPlacement topology;
    private final RecentDurations durations = new RecentDurations();
    private final StepOutcomes outcomes;
    private final ItemsAhead ahead;
    private int proposed;
    private int ticks;

    public Dispatcher(LedgerView view, TermProposer log, AgentTransport transport, ConnectedAgents sessions,
            Scheduler scheduler,
            StepsByAgent stepsByAgent, ProgressThrottle progress, AgentFrames frames, Admission admission) {
        this.view = view;
        this.admission = admission;
        this.log = log;
        this.sessions = sessions;
        this.scheduler = scheduler;
        this.stepsByAgent = stepsByAgent;
        this.progress = progress;
        throttle = new ResultThrottle(view, admission);
        cordons = new Cordons(view, sessions, this);
        topology = new TopologyPlacement(view, scheduler, stepsByAgent);
        sender = new StepSender(view, log, transport, sessions, frames, scheduler.experience(), topology);
        outcomes = new StepOutcomes(view, scheduler.experience());
        ahead = new ItemsAhead(view, scheduler);
    }

    /** The topology or its agents have changed, or may have. */
    public void arrange() {
        if (topology.arrange()) {
            view.agents().forEach(agent -> scheduler.move(agent.uid(), place(agent)));
        }
        rebind(_ -> true);
    }

    /** Chooses again the agent or team for steps that are restricted to one. */
    private void rebind(Predicate<StepKey> which) {
        for (var one : bound.stream().filter(which).toList()) {
            var task = view.task(one.taskUid());
            var step = task == null ? null : task.step(one.path());
            bound.remove(one);
            if (task != null && step != null && waits(step)) {
                await(task, step);
            }
        }
    }

    private PlacementPreference place(Agent agent) {
        return topology.shape().place(agent);
    }

    /** Queues a step, for one agent or team only if it is restricted. */
    private void await(Task task, Step step) {
        var only = topology.only(task, step);
        if (only == null) {
            scheduler.add(task, step);
        } else {
            bound.add(task.key(step));
            scheduler.add(task, step, only);
        }
    }

    /** Whether a ring hands the step to one agent, however many others are free. */
    public boolean waitsForSuccessor(StepKey step) {
        return topology.shape() instanceof Ring && bound.contains(step);
    }

    /** The present places of the agents in the topology. */
    public Positions positions() {
        return topology.positions();
    }

    /** Why the topology forbids a submission; null: it does not. */
    @Nullable
    public String obstacle(Task.About about) {
        return topology.obstacle(about);
    }

    /** Name of the queen, if there is one. */
    @Nullable
    public String queen() {
        return topology.queen().map(Agent::name).orElse(null);
    }

    /** A task's state has changed; null: it was not in the ledger before, or has been removed. */
    public void changed(@Nullable Task before, @Nullable Task after) {
        if (before != null && (after == null || after.terminal())) {
            topology.left(before.uid());
        }
        if (before != null) {
            for (var step : before.stepsUnlike(after)) {
                left(before, step, after);
            }
        }
        if (after != null) {
            for (var step : after.stepsUnlike(before)) {
                entered(before, after, step);
            }
        }
    }

    /** Undoes what a step's previous state required: its place in the queue, or at an agent. */
    private void left(Task before, Step was, @Nullable Task after) {
        var now = after == null ? null : after.step(was.path());
        outcomes.left(before, was, after);
        if (waits(was) && (after == null || now == null || !waits(now) || moved(before, after))) {
            scheduler.remove(before.uid(), was.path());
            bound.remove(before.key(was));
        }
        var holder = was.holder();
        if (holder == null || sameAttempt(was, now)) {
            return;
        }
        var key = before.key(was);
        var since = stepsByAgent.remove(holder.agentUid(), before.uid(), was.path());
        var agent = view.agent(holder.agentUid());
        if (after != null && since != null && agent != null && !holder.isAhead()) {
            durations.ended(after, was, agent, stepsByAgent.load(agent.uid()),
                    log.now() - Math.min(since, was.work().since()));
        }
        if (freed.remove(key) == null) {
            scheduler.release(Slot.of(holder.agentUid(), before.spec(), was.path()));
        }
        progress.forget(key);
        sender.forget(key);
        if (after == null || now == null || !byReport(was, after, now)) {
            sender.fence(holder, key);
        }
    }

    /** Whether the agent itself reported the end of the attempt, so that it need not be told. */
    private static boolean byReport(Step was, Task after, Step now) {
        return now.stored() == was.begun()
                || !after.transitions().isEmpty() && after.transitions().getLast().kind().equals("HandedBack");
    }

    private static boolean sameAttempt(@Nullable Step was, @Nullable Step now) {
        return was != null && now != null && was.phase().held() && now.phase().held() && was.begun() == now.begun();
    }

    private static boolean waits(Step step) {
        return step.phase() == StepPhase.WAITING;
    }

    /** Whether its submitter changed the task, so that its place in the queue is another one. */
    private static boolean moved(Task before, Task after) {
        return after.changedSince(before);
    }

    private void entered(@Nullable Task before, Task task, Step step) {
        var was = before == null ? null : before.step(step.path());
        if (waits(step) && (was == null || !waits(was) || before == null || moved(before, task))) {
            await(task, step);
        }
        var holder = step.holder();
        if (holder == null) {
            return;
        }
        if (!sameAttempt(was, step)) {
            stepsByAgent.add(holder.agentUid(), task.uid(), step.path(), log.now());
            scheduler.occupy(Slot.of(holder.agentUid(), task.spec(), step.path()));
            if (step.phase() != StepPhase.CANCELLING) {
                sender.push(task, step);
            }
        }
        if (step.phase() == StepPhase.CANCELLING && (was == null || was.phase() != StepPhase.CANCELLING)) {
            sender.cancel(task, step);
        }
    }

    /** An agent may get steps from now on. */
    public void join(Agent agent, AgentSession session) {
        var who = session.registered;
        if (who == null || session.draining || cordons.has(agent) || view.drain() != null) {
            return;
        }
        var job = agent.declaration().job();
        if (job != null) {
            sender.give(job, who.assignment(agent), session);
        } else if (!session.otherRelease) {
            freed.values().removeIf(agent.uid()::equals);
            int conversations = agent.declaration().conversations();
            scheduler.join(agent, who.assignment(agent), used(new Slot(agent.uid(), false)),
                    new Scheduler.Load(used(new Slot(agent.uid(), true)), conversations), place(agent));
        }
    }

    private int used(Slot slot) {
        return stepsByAgent.load(slot) + reserved.getOrDefault(slot, 0);
    }

    public void leave(String agentUid) {
        scheduler.leave(agentUid);
    }

    /** The UIDs of the agents that hold a step or are about to get one. */
    Set<String> busy() {
        var busy = new HashSet<>(stepsByAgent.agents());
        reserved.keySet().forEach(slot -> busy.add(slot.agentUid()));
        return busy;
    }

    public StepSender sender() {
        return sender;
    }

    public Cordons cordons() {
        return cordons;
    }

    public StepOutcomes outcomes() {
        return outcomes;
    }

    public List<StepDuration> durations() {
        return durations.all();
    }

    /** Takes effect with the next assignments. */
    public void limitConversations(int total) {
        scheduler.limitConversations(total);
    }

    public boolean holdsBackConversations() {
        return scheduler.holdsBackConversations();
    }

    public int waiting() {
        return scheduler.waiting();
    }

    /**
     * Chooses a free agent for a task that is about to be submitted, and takes a place there; {@link #settled} releases it. Null: none is
     * free.
     */
    @Nullable
    public Assignment choose(Task.About about) {
        var chosen = view.drain() == null && !admission.resultsPileUp()
                ? scheduler.choose(about.spec(), topology.handedOn(about))
                : null;
        if (chosen != null) {
            reserved.merge(Slot.of(chosen.agentUid(), about.spec(), ""), 1, Integer::sum);
        }
        return chosen;
    }

    /**
     * The success of an attempt has been proposed. If steps wait, its place is given away at once, so that the next assignment can share its
     * entry. The log keeps their order, and refuses the assignment if the agent has no room after all.
     */
    public void succeeding(StepKey key, String agentUid, long durationMillis) {
        var step = view.held(key);
        var holder = step == null ? null : step.holder();
        if (scheduler.waiting() > 0 && holder != null && holder.agentUid().equals(agentUid)
                && freed.put(key, agentUid) == null) {
            var task = Objects.requireNonNull(view.task(key.taskUid()));
            scheduler.release(Slot.of(agentUid, task.spec(), key.path()));
            ahead.succeeded(task, key, agentUid, durationMillis, log.now());
        }
    }

    /** A proposal was written or has failed: releases its place, because the ledger's state now says whether the place is taken. */
    public void settled(Slot slot) {
        reserved.computeIfPresent(slot, (_, places) -> places == 1 ? null : places - 1);
        scheduler.release(slot);
        schedule();
    }

    /** Proposes assignments for all steps that can be placed now. */
    public void schedule() {
        if (view.drain() != null || log.closed() || admission.resultsPileUp()) {
            return;
        }
        boolean placesFreed;
        do {
            placesFreed = false;
            var placements = new ArrayList<>(scheduler.place(MAX_PROPOSED - proposed));
            placements.addAll(ahead.place(MAX_PROPOSED - proposed - placements.size(), log.now()));
            for (var placement : placements) {
                if (throttle.holdsBack(placement, log.now())) {
                    scheduler.release(placement.slot());
                    placesFreed = true;
                } else {
                    propose(placement);
                }
            }
        } while (placesFreed);
    }

    private void propose(Placement placement) {
        proposed++;
        reserved.merge(placement.slot(), 1, Integer::sum);
        log.submit(new LedgerCommand.Assign(placement.step(), placement.to())).onComplete(written -> {
            proposed--;
            if (written.failed() || written.result() instanceof LedgerResult.Refused) {
                refused.add(placement);
            }
            settled(placement.slot());
        });
    }

    /** Queues steps again whose assignment failed, if they still wait; once per tick, so that refusals cannot cause a busy loop. */
    public void retry() {
        if (++ticks % HEDGE_TICKS == 0) {
            // The loads have changed, so another agent may now be the least busy one.
            rebind(step -> step.path().startsWith(StepKey.HEDGE));
            // An agent may be avoided no longer, or a retry may have waited long enough for another one.
            schedule();
        }
        refused.addAll(throttle.release(log.now()));
        var again = List.copyOf(refused);
        refused.clear();
        for (var placement : again) {
            var task = view.task(placement.step().taskUid());
            var step = task == null ? null : task.step(placement.step().path());
            if (task != null && step != null && step.phase() == StepPhase.WAITING) {
                await(task, step);
            }
        }
        if (!again.isEmpty()) {
            schedule();
        }
    }
}
