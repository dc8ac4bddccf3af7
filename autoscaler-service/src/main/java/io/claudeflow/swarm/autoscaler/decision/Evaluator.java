package io.claudeflow.swarm.autoscaler.decision;

import io.claudeflow.swarm.autoscaler.forecast.Forecaster;
import io.claudeflow.swarm.autoscaler.hpa.Stabilizer;
import io.claudeflow.swarm.autoscaler.metric.MetricStore;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Takes the largest proposal, and applies each limit in turn. The service and the simulator both decide with it. One thread at a time. */
public final class Evaluator {
    /** After so many seconds without a decision the windows begin anew, because nothing is known of that time. */
    private static final int GAP = 60;
    private static final int HOURS_OF_A_DAY = 24;

    private final MetricStore metrics = new MetricStore();
    private @Nullable Forecaster forecaster;
    private @Nullable Stabilizer stabilizer;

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

    /** It learns from the first call on. */
    public Forecaster forecaster() {
        forecaster = Objects.requireNonNullElseGet(forecaster, Forecaster::new);
        return forecaster;
    }

    public void observe(double now, LoadSample sample) {
        metrics.observe(now, sample);
        if (forecaster != null) {
            forecaster.observe(sample);
        }
    }

    public ScalingDecision decide(double now, ScalingPolicy policy, Fleet fleet) {
        var asked = new Proposals(metrics, now, policy, fleet);
        var proposals = new ArrayList<>(policy.metrics().stream().map(asked::of).toList());
        var forecast = policy.prediction() == null ? null : forecaster().forecast(policy.prediction(), fleet);
        if (forecast != null) {
            proposals.add(asked.forecast(forecaster(), forecast));
        }
        if (policy.warm() > 0) {
            proposals.add(asked.warm());
        }
        asked.agentType().ifPresent(proposals::add);
        var largest = Collections.max(proposals,
                Comparator.comparingInt(one -> Objects.requireNonNullElse(one.agents(), -1)));
        boolean missing = proposals.stream().anyMatch(one -> one.agents() == null);
        var windows = stabilizer == null || now - stabilizer.time() > GAP
                ? new Stabilizer(now, fleet.size())
                : stabilizer;
        stabilizer = windows;

        var result = new Limited(Objects.requireNonNullElse(largest.agents(), 0), ScalingDecision.Limit.NONE)
                .by(ScalingDecision.Limit.MIN_AGENTS, agents -> Math.max(agents, policy.min()))
                .by(ScalingDecision.Limit.METRIC_MISSING, agents -> missing ? Math.max(agents, fleet.size()) : agents)
                .by(ScalingDecision.Limit.BUDGET,
                        agents -> Math.min(agents, affordable(fleet.budget(), policy.min())))
                .by(ScalingDecision.Limit.STABILIZATION,
                        agents -> windows.stabilize(now, fleet.size(), agents, policy.behavior()))
                .by(ScalingDecision.Limit.RATE, agents -> windows.limitRate(agents, policy.behavior()))
                .by(ScalingDecision.Limit.MANUAL, agents -> fleet.held() ? fleet.size() : agents)
                .by(ScalingDecision.Limit.MIN_AGENTS, agents -> Math.max(agents, policy.min()))
                .by(ScalingDecision.Limit.MAX_AGENTS, agents -> Math.min(agents, policy.max()));
        return new ScalingDecision(fleet.size(), fleet.ready(), fleet.budget(), proposals, forecast, result.limit(),
                result.agents(), message(largest, result.limit(), fleet));
    }

    /** Sets aside what minAgents and the warm ones cost until the month ends; the rest has to last a day. So growth slows as the money runs out. */
    private static int affordable(Fleet.@Nullable Budget budget, int min) {
        if (budget == null || budget.limit() == null || budget.price() <= 0) {
            return Integer.MAX_VALUE;
        }
        double spareHours = Math.max(0, budget.limit() - budget.spent() - budget.floor() * budget.hours())
                / budget.price();
        return (int) (min + spareHours / Math.clamp(budget.hours(), 1, HOURS_OF_A_DAY));
    }

    private static String message(ScalingDecision.Proposal largest, ScalingDecision.Limit limit, Fleet fleet) {
        return largest.metric() + (largest.agents() == null ? " is missing" : " asks for " + largest.agents()) + " ("
                + largest.detail() + ")"
                + (limit == ScalingDecision.Limit.NONE ? "" : ", but " + limit.words())
                + (fleet.starting() == 0 ? "" : "; " + fleet.ready() + " of " + fleet.size() + " are ready");
    }
}
