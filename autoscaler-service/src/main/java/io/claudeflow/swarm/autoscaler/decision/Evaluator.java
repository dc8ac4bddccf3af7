package io.claudeflow.swarm.autoscaler.decision;

import io.claudeflow.swarm.autoscaler.forecast.Forecaster;
import io.claudeflow.swarm.autoscaler.hpa.Stabilizer;
import io.claudeflow.swarm.autoscaler.metric.MetricStore;
import io.claudeflow.swarm.autoscaler.metric.ServableLoad;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides the swarm's size: it takes the largest proposal and applies each limit in turn. The service and the simulator both use it. Only one thread
 * may use it at a time.
 */
public final class Evaluator {
    /** After this many seconds without a decision, the stabilization windows start again, because nothing is known of that time. */
    private static final int MAX_GAP_SECONDS = 60;
    private static final int HOURS_PER_DAY = 24;

    private final MetricStore metrics = new MetricStore();
    private @Nullable Forecaster forecaster;
    private @Nullable Stabilizer stabilizer;
    private @Nullable ServableLoad servable;
    private @Nullable LoadSample latest;

    /** A size, and the last limit that has changed it. */
    private record Limited(int agents, ScalingDecision.Limit limit) {
        Limited by(ScalingDecision.Limit next, IntUnaryOperator rule) {
            int allowed = rule.applyAsInt(agents);
            return allowed == agents ? this : new Limited(allowed, next);
        }
    }

    public MetricStore metrics() {
        return metrics;
    }

    /** The forecaster is created by the first call, so a swarm without a forecast does not pay for its history. */
    public Forecaster forecaster() {
        forecaster = Objects.requireNonNullElseGet(forecaster, Forecaster::new);
        return forecaster;
    }

    public void observe(double now, LoadSample sample) {
        latest = sample;
        var load = servable == null ? sample : servable.of(sample);
        metrics.observe(now, load);
        if (forecaster != null) {
            forecaster.observe(load);
        }
    }

    public ScalingDecision decide(double now, ScalingPolicy policy, Fleet fleet) {
        var types = new ServableLoad(fleet.firstSizes().keySet());
        if (!types.equals(servable)) {
            servable = types;
            metrics.restrict(types);
        }
        var proposer = new Proposals(metrics, now, policy, fleet);
        var proposals = new ArrayList<ScalingDecision.Proposal>();
        int usefulByMetrics = 0;
        for (var metric : policy.metrics()) {
            proposals.add(proposer.of(metric));
            usefulByMetrics = Math.max(usefulByMetrics,
                    Math.min(agents(proposals.getLast()), proposer.mostWithWork(metric)));
        }
        var forecast = policy.prediction() == null ? null : forecaster().forecast(policy.prediction(), fleet);
        if (forecast != null) {
            proposals.add(proposer.forecast(forecaster(), forecast));
        }
        if (policy.warm() > 0) {
            proposals.add(proposer.warm());
        }
        proposer.agentType().ifPresent(proposals::add);
        int usefulAgents = proposals.stream()
                .skip(policy.metrics().size())
                .mapToInt(Evaluator::agents)
                .reduce(usefulByMetrics, Math::max);
        var largest = Collections.max(proposals,
                Comparator.comparingInt(proposal -> Objects.requireNonNullElse(proposal.agents(), -1)));
        boolean missing = proposals.stream().anyMatch(proposal -> proposal.agents() == null);
        var windows = stabilizer == null || now - stabilizer.time() > MAX_GAP_SECONDS
                ? new Stabilizer(now, fleet.size())
                : stabilizer;
        stabilizer = windows;
        boolean providerLimited = latest != null && latest.providerLimited();

        var result = new Limited(agents(largest), ScalingDecision.Limit.NONE)
                .by(ScalingDecision.Limit.NO_WORK, _ -> usefulAgents)
                .by(ScalingDecision.Limit.PROVIDER, agents -> providerLimited ? Math.min(agents, fleet.size()) : agents)
                .by(ScalingDecision.Limit.MIN_AGENTS, agents -> Math.max(agents, policy.min()))
                .by(ScalingDecision.Limit.METRIC_MISSING, agents -> missing ? Math.max(agents, fleet.size()) : agents)
                .by(ScalingDecision.Limit.MAX_AGENTS, agents -> Math.min(agents, policy.max()))
                .by(ScalingDecision.Limit.BUDGET,
                        agents -> Math.min(agents, affordable(fleet.budget(), policy.min())))
                .by(ScalingDecision.Limit.STABILIZATION,
                        agents -> windows.stabilize(now, fleet.size(), agents, policy.behavior()))
                .by(ScalingDecision.Limit.RATE, agents -> windows.limitRate(agents, policy.behavior()))
                .by(ScalingDecision.Limit.MANUAL, agents -> fleet.held() ? fleet.size() : agents)
                .by(ScalingDecision.Limit.MIN_AGENTS, agents -> Math.max(agents, policy.min()))
                .by(ScalingDecision.Limit.MAX_AGENTS, agents -> Math.min(agents, policy.max()));
        var message = new ArrayList<>(List.of(message(largest, result.limit(), fleet)));
        message.addAll(latest == null ? List.of() : types.explain(latest));
        return new ScalingDecision(fleet.size(), fleet.ready(), fleet.budget(), proposals, forecast, result.limit(),
                result.agents(), String.join("; ", message));
    }

    private static int agents(ScalingDecision.Proposal proposal) {
        return Objects.requireNonNullElse(proposal.agents(), 0);
    }

    /**
     * The largest size that the budget allows. The cost of minAgents and the warm agents is set aside until the month ends, and the rest
     * has to pay the other agents for a day. So growth slows down as the money runs out.
     */
    private static int affordable(Fleet.@Nullable Budget budget, int min) {
        if (budget == null || budget.limit() == null || budget.price() <= 0) {
            return Integer.MAX_VALUE;
        }
        double spareHours = Math.max(0, budget.limit() - budget.spent() - budget.floor() * budget.hours())
                / budget.price();
        return (int) (min + spareHours / Math.clamp(budget.hours(), 1, HOURS_PER_DAY));
    }

    private static String message(ScalingDecision.Proposal largest, ScalingDecision.Limit limit, Fleet fleet) {
        return largest.metric() + (largest.agents() == null ? " is missing" : " asks for " + largest.agents()) + " ("
                + largest.detail() + ")"
                + (limit == ScalingDecision.Limit.NONE ? "" : ", but " + limit.words())
                + (fleet.starting() == 0 ? "" : "; " + fleet.ready() + " of " + fleet.size() + " are ready");
    }
}
