package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.events.EventData;
import io.claudeflow.swarm.hivemind.events.EventId;
import io.claudeflow.swarm.hivemind.events.EventType;
import io.claudeflow.swarm.hivemind.events.SwarmEvent;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.SubtaskGraph;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.voting.Ballot;
import io.claudeflow.swarm.voting.Decision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Derives events from the changes that log entries make. The result depends on the log alone, so an event has the same id on every replica. A release
 * that adds a type of event must emit it after the other events of the same entry, or ids would differ during a rolling update.
 *
 * <p>Threads: confined to the thread that applies the log.
 */
public final class LedgerEvents {
    /** Longer texts are truncated, because up to {@code EventLog.MAX_EVENTS} events are kept in memory. */
    public static final int MAX_TEXT_LENGTH = 256;

    private final Map<String, Task> tasks = new HashMap<>();
    private final Map<String, Agent> agents = new HashMap<>();
    private final Map<String, Decision> decisions = new HashMap<>();
    private SwarmSettings settings;
    private Queen queen;

    private List<SwarmEvent> events = new ArrayList<>();
    private long index;
    private long millis;

    /** @param image the ledger before the first entry */
    public LedgerEvents(LedgerImage image) {
        image.tasks().forEach(task -> tasks.put(task.uid(), task));
        image.agents().forEach(agent -> agents.put(agent.uid(), agent));
        image.decisions().decisions().forEach(decision -> decisions.put(decision.id(), decision));
        settings = image.header().settings();
        queen = image.decisions().queen();
    }

    /** The events of the next entry. */
    public List<SwarmEvent> of(long entryIndex, long wallMillis, List<LedgerChange> changes) {
        events = new ArrayList<>();
        index = entryIndex;
        millis = wallMillis;
        changes.forEach(this::addEvents);
        return events;
    }

    private void addEvents(LedgerChange change) {
        switch (change) {
            case LedgerChange.TaskChanged(var task) -> task(tasks.put(task.uid(), task), task);
            case LedgerChange.TaskGone(var tombstone) -> tasks.remove(tombstone.taskUid());
            case LedgerChange.TaskSettled(var uid) -> tasks.remove(uid);
            case LedgerChange.DecisionChanged(var decision) ->
                decision(decisions.put(decision.id(), decision), decision);
            case LedgerChange.DecisionGone(var id) -> decisions.remove(id);
            case LedgerChange.AgentDeclared(var agent) -> agent(agent);
            case LedgerChange.PresenceChanged(var agent) -> agent(agent);
            case LedgerChange.AgentGone(var uid) -> {
                var last = agents.remove(uid);
                if (last != null) {
                    add(EventType.AGENT_REMOVED, last);
                }
            }
            case LedgerChange.QueenChanged(var next) -> {
                queen = next;
                topology(EventType.TOPOLOGY_CROWNED);
            }
            case LedgerChange.ArrangementChanged(var next) -> {
                boolean topologyChanged = next.topology() != settings.topology()
                        || !next.ringOrder().equals(settings.ringOrder());
                settings = next;
                if (topologyChanged) {
                    topology(EventType.TOPOLOGY_CHANGED);
                }
            }
            case LedgerChange.TrustChanged _,LedgerChange.DrainChanged _,LedgerChange.MembershipChanged _,LedgerChange.RegisterChanged _,LedgerChange.LlmChange _ -> {
                // These concern only the services.
            }
        }
    }

    private void task(@Nullable Task before, Task task) {
        if (before == null) {
            add(EventType.TASK_SUBMITTED, task);
        }
        if (task.suspended() != (before != null && before.suspended())) {
            add(task.suspended() ? EventType.TASK_SUSPENDED : EventType.TASK_RESUMED, task);
        }
        if (task.startedAt() != null && (before == null || before.startedAt() == null)) {
            add(EventType.TASK_STARTED, task);
        }
        for (var step : task.stepsUnlike(before)) {
            step(task, before == null ? null : before.step(step.path()), step);
        }
        var outcome = task.outcome();
        if (outcome != null && (before == null || !before.terminal())) {
            var type = switch (outcome.phase()) {
                case COMPLETED -> EventType.TASK_COMPLETED;
                case CANCELLED -> EventType.TASK_CANCELLED;
                case FAILED, PENDING, RUNNING, SUSPENDED -> EventType.TASK_FAILED;
            };
            add(type, task, new EventData.OfTask(task.uid(), outcome.reason(), task.root().exitCode(),
                    outcome.message() == null ? null : truncate(outcome.message()), submittedBy(task)));
        }
    }

    private void step(Task task, @Nullable Step before, Step step) {
        var oldPhase = before == null || before.begun() != step.begun() ? StepPhase.BLOCKED : before.phase();
        var phase = step.phase();
        if (before != null && before.phase().underWay() && phase != StepPhase.FINISHED
                && !(phase.underWay() && before.begun() == step.begun())) {
            add(EventType.STEP_INTERRUPTED, task, before, task.transitions().getLast().message());
        }
        if (phase == StepPhase.ASSIGNED && oldPhase != StepPhase.ASSIGNED) {
            add(EventType.STEP_ASSIGNED, task, step, null);
        }
        if (phase.running() && phase != StepPhase.CANCELLING && !oldPhase.running()) {
            add(EventType.STEP_STARTED, task, step, null);
        }
        var end = step.end();
        if (end != null && (before == null || before.end() == null)) {
            add(switch (end.kind()) {
                case COMPLETED -> EventType.STEP_COMPLETED;
                case FAILED -> EventType.STEP_FAILED;
                case SKIPPED -> EventType.STEP_SKIPPED;
                case CANCELLED -> EventType.STEP_CANCELLED;
            }, task, step,
                    end.message());
        }
    }

    private void add(EventType type, Task task, Step step, @Nullable String message) {
        var assignment = step.assignment();
        var totals = task.tree().totals();
        Integer remaining = task.spec().workflow().none()
                ? null
                : Math.max(0, totals.parts() - totals.done() - (task.spec().script().isEmpty() ? 1 : 0));
        add(type, task,
                new EventData.OfStep(task.uid(),
                        step.path().isEmpty() ? null : truncate(new SubtaskGraph(task).shown(step)),
                        step.begun(), assignment == null ? null : assignment.agentName(),
                        message == null ? null : truncate(message),
                        remaining));
    }

    private void add(EventType type, Task task) {
        add(type, task, new EventData.OfTask(task.uid(), null, null, null, submittedBy(task)));
    }

    private static @Nullable String submittedBy(Task task) {
        return task.about().submittedBy().isEmpty() ? null : task.about().submittedBy();
    }

    /** As in the HTTP API, a client's task is visible only to its submitter. */
    private void add(EventType type, Task task, EventData data) {
        var about = task.about();
        add(type, about.name(), about.origin() == TaskOrigin.CLIENT ? about.submitter() : SwarmEvent.PEOPLE, data);
    }

    private void agent(Agent agent) {
        var before = agents.put(agent.uid(), agent);
        if (before == null) {
            add(EventType.AGENT_DECLARED, agent);
        } else if (before.lost() != agent.lost()) {
            add(agent.lost() ? EventType.AGENT_LOST : EventType.AGENT_RETURNED, agent);
        }
    }

    private void add(EventType type, Agent agent) {
        add(type, agent.name(), SwarmEvent.EVERYBODY, new EventData.OfAgent(agent.uid(), agent.declaration().type()));
    }

    private void topology(EventType type) {
        var name = settings.topology().name().toLowerCase(Locale.ROOT);
        var crowned = agents.get(queen.agentUid());
        add(type, name, SwarmEvent.EVERYBODY, new EventData.OfTopology(name, crowned == null ? null : crowned.name()));
    }

    private void decision(@Nullable Decision before, Decision decision) {
        if (before == null) {
            add(EventType.DECISION_OPENED, decision, null);
        }
        var ballots = decision.ballots();
        for (int at = before == null ? 0 : before.ballots().size(); at < ballots.size(); at++) {
            add(EventType.DECISION_VOTED, decision, ballots.get(at));
        }
        if (before != null && decision.round().number() > before.round().number()) {
            add(EventType.DECISION_RUNOFF, decision, null);
        }
        if (!decision.open() && (before == null || before.state() != decision.state())) {
            add(decision.state() == Decision.State.CLOSED ? EventType.DECISION_CLOSED : EventType.DECISION_PROVISIONAL,
                    decision, null);
        }
    }

    private void add(EventType type, Decision decision, @Nullable Ballot ballot) {
        var voter = ballot == null ? null : agents.get(ballot.agentUid());
        var outcome = type == EventType.DECISION_CLOSED || type == EventType.DECISION_PROVISIONAL
                ? decision.outcome()
                : null;
        var option = outcome == null ? null : outcome.option();
        var about = decision.about();
        add(type, decision.id(), about.isPrivate() ? about.creator() : SwarmEvent.EVERYBODY,
                new EventData.OfDecision(decision.id(), truncate(decision.question().text()),
                        ballot == null ? decision.round().number() : ballot.round(),
                        voter == null ? null : voter.name(), outcome == null ? null : EnumNames.pascal(outcome.kind()),
                        option == null ? null : decision.question().options().get(option).name()));
    }

    private void add(EventType type, String subject, String audience, EventData data) {
        events.add(new SwarmEvent(new EventId(index, events.size() + 1), millis, type, subject, audience, data));
    }

    private static String truncate(String text) {
        if (text.length() <= MAX_TEXT_LENGTH) {
            return text;
        }
        int end = MAX_TEXT_LENGTH - 1;
        return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + "…";
    }
}
