package io.claudeflow.swarm.hivemind.leader;

import io.claudeflow.swarm.hivemind.leader.decisions.CandidateAnswers;
import io.claudeflow.swarm.hivemind.leader.dispatch.Dispatcher;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.autoscaler.LoadMeter;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** Follows the tasks and steps that wait and run, and publishes a sample of them every second. */
final class LoadPublisher {
    private final LeaderDependencies needs;
    private final LedgerView view;
    private final Dispatcher dispatch;
    private final CandidateAnswers candidates;
    private final LoadMeter<StepKey> meter;
    /** By the UID of their agent, the items that it got ahead, and for which no slot has become free yet. */
    private final Map<String, SequencedSet<StepKey>> ahead = new HashMap<>();
    private long second;
    private int pending;
    /** Those of the pending tasks that are conversations without a shell. */
    private int pendingConversations;
    /** By type, an agent like those that the autoscaler would add. It is cleared every second. */
    private final Map<String, Optional<AgentDeclaration>> examples = new HashMap<>();

    LoadPublisher(LeaderDependencies needs, LedgerView view, Dispatcher dispatch, CandidateAnswers candidates) {
        this.dispatch = dispatch;
        this.candidates = candidates;
        this.needs = needs;
        this.view = view;
        meter = new LoadMeter<>(now());
        second = Math.round(now());
    }

    /** Call after the dispatcher. Null: the task was not in the ledger before, or has been removed. */
    void changed(@Nullable Task before, @Nullable Task after) {
        pending += pending(after) - pending(before);
        pendingConversations += pendingConversation(after) - pendingConversation(before);
        double now = now();
        if (before != null) {
            for (var was : before.stepsUnlike(after)) {
                var step = after == null ? null : after.step(was.path());
                var holder = was.holder();
                if (holder != null && (step == null || !step.phase().held())
                        && !before.spec().onlyConverses(was.path())) {
                    leftAgent(holder.agentUid(), before.key(was), now);
                }
                if (after == null || step == null || !counts(after, step) || !after.key(step).equals(before.key(was))
                        || after.changedSince(before) && !after.begun()) {
                    meter.close(before.key(was), step != null && step.exitCode() != null && step.exitCode() != 0, now);
                }
            }
        }
        if (after != null) {
            for (var step : after.stepsUnlike(before)) {
                if (counts(after, step)) {
                    var type = agentType(after.spec().at(step.path()));
                    var demand = new LoadMeter.Demand(1.0 / slots(type, after.spec().onlyConverses(step.path())),
                            after.spec().prompts(step.path()));
                    meter.open(after.key(step), after.about().name(), type, demand,
                            step.phase().held() && !step.waitsAtAgent(), now);
                    if (step.waitsAtAgent()) {
                        ahead.computeIfAbsent(Objects.requireNonNull(step.holder()).agentUid(),
                                _ -> new LinkedHashSet<>()).add(after.key(step));
                    }
                }
            }
        }
    }

    /** The ledger does not record the start of a quick item, so the next item counts as running from the end of the step before it. */
    private void leftAgent(String agentUid, StepKey step, double now) {
        var items = ahead.get(agentUid);
        if (items != null && !items.remove(step)) {
            meter.open(items.removeFirst(), "", true, now);
        }
        if (items != null && items.isEmpty()) {
            ahead.remove(agentUid);
        }
    }

    /** How many such steps one agent runs at once. */
    private int slots(String type, boolean conversation) {
        return examples
                .computeIfAbsent(type,
                        _ -> view.agents()
                                .stream()
                                .map(Agent::declaration)
                                .filter(agent -> agent.counted() && (type.isEmpty() || agent.actsAs(type)))
                                .findAny())
                .map(agent -> conversation && agent.conversations() > 0
                        ? agent.conversations()
                        : agent.maxConcurrentTasks())
                .orElse(1);
    }

    private static int pendingConversation(@Nullable Task task) {
        return task != null && task.spec().onlyConverses("") ? pending(task) : 0;
    }

    private String agentType(TaskSpec spec) {
        return typeToAdd(spec).orElse(Objects.toString(spec.matching().agentType(), ""));
    }

    /** More agents do not help a step that needs an agent by name, or a capability that only agents made by hand have. */
    private Optional<String> typeToAdd(TaskSpec spec) {
        var matching = spec.matching();
        return needs.config()
                .capabilities()
                .typeFor(Objects.toString(matching.agentType(), ""), matching.capabilities())
                .filter(_ -> !matching.selector().containsKey("name"));
    }

    private boolean counts(Task task, Step step) {
        if (step.phase() == StepPhase.WAITING) {
            return typeToAdd(task.spec().at(step.path())).isPresent() && !dispatch.waitsForSuccessor(task.key(step));
        }
        var holder = step.holder();
        var agent = holder == null ? null : view.agent(holder.agentUid());
        return agent != null && (agent.declaration().counted() || agent.declaration().warm());
    }

    private static int pending(@Nullable Task task) {
        return task != null && task.waits() ? 1 : 0;
    }

    int pendingTasks() {
        return pending;
    }

    /** Rounds, because the ticks of an idle leader come just before or after whole seconds. */
    void tick(boolean providerLimited) {
        double now = now();
        if (Math.round(now) > second) {
            second = Math.round(now);
            examples.clear();
            meter.providerLimited(providerLimited, now);
            int tasks = Math.ceilDiv(pending - pendingConversations, slots("", false))
                    + (providerLimited ? 0 : Math.ceilDiv(pendingConversations, slots("", true)));
            needs.load().accept(meter.sample(now, tasks, voters()));
        }
    }

    private Map<String, Integer> voters() {
        var byType = new HashMap<String, Integer>();
        candidates.waiting().forEach((uid, needed) -> {
            var task = view.task(uid);
            if (task != null && typeToAdd(task.spec()).isPresent()) {
                byType.merge(agentType(task.spec()), needed, Math::max);
            }
        });
        return byType;
    }

    private double now() {
        return needs.millis().getAsLong() / 1e3;
    }
}
