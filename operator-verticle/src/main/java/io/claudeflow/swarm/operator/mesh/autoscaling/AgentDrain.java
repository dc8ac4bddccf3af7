package io.claudeflow.swarm.operator.mesh.autoscaling;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingStatus;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Cordons surplus agents at the hive-mind's leader, and finds how far the size may follow. Blocks. */
public record AgentDrain(HivemindClient hivemind, ScalingState state, ScalePlan plan) {
    /** Renewed in each round, so agents soon work again if the load returns. */
    private static final Duration DRAINING = Duration.ofSeconds(3);
    /** Renewed until the cluster operator has deleted them; enough for their pods to follow. */
    private static final Duration RETIRING = Duration.ofMinutes(1);

    /**
     * Keeps the agents beyond the size from getting steps. If somebody else has lowered the size, this drains them.
     *
     * @return the last change with the agents that may be deleted now; empty if it names them already, or none is idle
     */
    public Optional<AutoscalingStatus.ScaleStatus> renew() {
        if (plan.agents().size() <= state.size()) {
            return Optional.empty();
        }
        if (unfinished()) {
            cordon(retiring(), RETIRING);
            return Optional.empty();
        }
        var surplus = plan.surplus(state.size(), Comparator.comparing(cordon(List.of(), DRAINING)::test));
        var drained = surplus.stream().filter(cordon(surplus, DRAINING)).toList();
        var names = drained.stream()
                .filter(cordon(drained, RETIRING))
                .map(agent -> agent.getMetadata().getName())
                .toList();
        var last = state.scale();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new AutoscalingStatus.ScaleStatus(last.replicas(), last.generation(), names, last.manualAt()));
    }

    private List<SwarmAgent> retiring() {
        var names = state.scale().retiring();
        return plan.agents().stream().filter(agent -> names.contains(agent.getMetadata().getName())).toList();
    }

    /** The agents that the last change retires have to be gone before the next one names others. */
    private boolean unfinished() {
        return plan.agents().size() > state.size() && !retiring().isEmpty();
    }

    /** The next change that costs no running step; the last one if there is none. */
    public AutoscalingStatus.ScaleStatus towards(int desired, Predicate<SwarmAgent> ready) {
        if (desired == state.size() || unfinished()) {
            return state.scale();
        }
        var idle = cordon(List.of(), DRAINING);
        var surplus = plan.surplus(desired, Comparator.comparing(idle::test).thenComparing(ready.negate()::test));
        // Idle ones go on working until the ratios let them go.
        cordon(surplus.stream().filter(idle.negate()).toList(), DRAINING);
        var drained = surplus.stream().filter(idle).toList();
        int size = plan.reachable(state.size(), desired, drained);
        var retiring = plan.surplus(size, Comparator.comparing(among(uids(drained))::test));
        if (size == state.size()) {
            return state.scale();
        }
        if (!retiring.stream().allMatch(cordon(retiring, RETIRING))) {
            // One of them has just taken a step, so none retires yet.
            cordon(retiring, DRAINING);
            return state.scale();
        }
        return new AutoscalingStatus.ScaleStatus(size, state.cluster().getMetadata().getGeneration() + 1,
                retiring.stream().map(agent -> agent.getMetadata().getName()).toList(), null);
    }

    /** Returns which agents are idle. */
    private Predicate<SwarmAgent> cordon(List<SwarmAgent> some, Duration lifetime) {
        var busy = (HivemindReply.BusyAgents) hivemind.ask(new HivemindCommand.CordonAgents(uids(some), lifetime),
                TraceContext.unsampled());
        return among(busy.agentUids()).negate();
    }

    private static Set<String> uids(List<SwarmAgent> some) {
        return some.stream().map(agent -> agent.getMetadata().getUid()).collect(Collectors.toUnmodifiableSet());
    }

    private static Predicate<SwarmAgent> among(Set<String> uids) {
        return agent -> uids.contains(agent.getMetadata().getUid());
    }
}
