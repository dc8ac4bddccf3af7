package io.claudeflow.swarm.autoscaler.decision;

import io.claudeflow.swarm.autoscaler.forecast.Forecaster;
import io.claudeflow.swarm.autoscaler.hpa.ReplicaCalculator;
import io.claudeflow.swarm.autoscaler.metric.MetricStore;
import io.claudeflow.swarm.autoscaler.metric.Reading;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LedgerMetric;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The number of agents that each part of a policy asks for at one moment. */
record Proposals(MetricStore metrics, double now, ScalingPolicy policy, Fleet fleet) {
    ScalingDecision.Proposal of(ScalingPolicy.Metric metric) {
        var proposal = calculate(metric);
        return metric.warning() == null
                ? proposal
                : new ScalingDecision.Proposal(proposal.metric(), proposal.agents(),
                        proposal.detail() + "; " + metric.warning());
    }

    /**
     * The largest size that this metric may ask for. Slow steps, errors and busy processors are no work for a further agent, so they add
     * one only for each step that waits. Utilization keeps a reserve on purpose, and a custom amount announces work from outside.
     */
    int mostWithWork(ScalingPolicy.Metric metric) {
        boolean external = !metric.query().isEmpty() || LedgerMetric.of(metric.name()).isEmpty();
        if (metric.name().equals(ScalingPolicy.UTILIZATION)
                || external && metric.kind() == ScalingPolicy.Target.AVERAGE_VALUE) {
            return Integer.MAX_VALUE;
        }
        return metrics.load(now)
                .map(load -> Math.max(fleet.size(), fleet.ready() + Math.ceilDiv(load.queued(), fleet.slots())))
                .orElse(fleet.size());
    }

    private ScalingDecision.Proposal calculate(ScalingPolicy.Metric metric) {
        if (metric.target() <= 0) {
            return missing(metric.name(), "its target has to be above 0");
        }
        return switch (metric.kind()) {
            case UTILIZATION,
                    USAGE ->
                metric.name().equals(ScalingPolicy.UTILIZATION)
                        ? utilization(metric)
                        : resource(metric, fleet.usage().get(metric.name()));
            case AVERAGE_VALUE, VALUE -> switch (metrics.read(now, metric)) {
                case Reading.Missing(var why) -> missing(metric.name(), why);
                case Reading.Value(double value) when metric.kind() == ScalingPolicy.Target.VALUE ->
                    proposal(metric, calculator().value(value, metric.target(), fleet.ready()), number(value), "");
                case Reading.Value(double value) ->
                    proposal(metric, calculator().averageValue(value, metric.target()), number(value), " per agent");
            };
        };
    }

    /** Asks for an ordinary agent for each running step, so that the warm agents become free again. */
    ScalingDecision.Proposal warm() {
        return fromLoad("warm",
                load -> new ScalingDecision.Proposal("warm", withReserves(Math.ceilDiv(load.running(), fleet.slots())),
                        load.running() + " steps run, " + policy.warm() + " warm agents should stay free"));
    }

    /** Warm agents are part of the reserve, unless steps wait: then they are busy, or cannot take these steps. */
    ScalingDecision.Proposal forecast(Forecaster forecaster, ScalingDecision.Forecast forecast) {
        return fromLoad("forecast",
                load -> new ScalingDecision.Proposal("forecast",
                        withReserves(
                                forecaster.agents(forecast, load, fleet) - (load.queued() == 0 ? policy.warm() : 0)),
                        Math.round(forecast.low()) + " to " + Math.round(forecast.high()) + " steps within "
                                + forecast.horizonSeconds() + "s, " + load.queued() + " queued"));
    }

    /** Asks for the size that has the type or the voters that a task needs, because a single such task would not move any metric. */
    Optional<ScalingDecision.Proposal> agentType() {
        return metrics.load(now)
                .stream()
                .flatMap(load -> load.agentTypes().entrySet().stream())
                .filter(wanted -> firstSize(wanted) > policy.min())
                .max(Comparator.comparingInt(this::firstSize))
                .map(wanted -> new ScalingDecision.Proposal("agentType", firstSize(wanted), "a task needs "
                        + wanted.getValue()
                        + (wanted.getKey().isEmpty() ? " of any type" : " of type " + wanted.getKey())));
    }

    /** The smallest size that has that number of agents of that type, or 0 if no size has. */
    private int firstSize(Map.Entry<String, Integer> wanted) {
        var type = wanted.getKey();
        int agents = wanted.getValue();
        if (type.isEmpty()) {
            return agents;
        }
        var sizes = fleet.firstSizes().getOrDefault(type, List.of());
        return agents <= sizes.size() ? sizes.get(agents - 1) : 0;
    }

    /** Utilization cannot exceed 100 %, which may be within the tolerance. So a full swarm with a queue gets at least one more agent. */
    private ScalingDecision.Proposal utilization(ScalingPolicy.Metric metric) {
        return fromLoad(metric.name(), load -> {
            var ready = slots(fleet.ready());
            double used = metrics.wantedSlots(fleet.ready() * fleet.slots());
            int least = load.queued() > 0 && used >= ready.requested() ? Math.max(fleet.size(), fleet.ready() + 1) : 0;
            if (fleet.ready() == 0) {
                return new ScalingDecision.Proposal(metric.name(), least,
                        "no agent is ready, " + load.queued() + " queued");
            }
            var usual = resource(metric, new Fleet.Usage(used, ready, slots(fleet.starting()), slots(0)));
            return new ScalingDecision.Proposal(metric.name(), Math.max(least, Objects.requireNonNull(usual.agents())),
                    usual.detail());
        });
    }

    private int withReserves(int working) {
        return working <= 0 ? 0 : working + fleet.reserves();
    }

    private Fleet.Group slots(int agents) {
        return new Fleet.Group(agents, (double) agents * fleet.slots());
    }

    private ScalingDecision.Proposal resource(ScalingPolicy.Metric metric, Fleet.@Nullable Usage usage) {
        if (usage == null || usage.measured().agents() == 0) {
            return missing(metric.name(), "metrics.k8s.io has no ready agent; see kubectl top pods");
        }
        if (metric.kind() == ScalingPolicy.Target.USAGE) {
            return proposal(metric, calculator().usage(usage, metric.target()), number(usage.used()), " per agent");
        }
        return usage.measured().requested() <= 0
                ? missing(metric.name(), "agents request none; set agentTemplate.resources")
                : proposal(metric, calculator().utilization(usage, metric.target()),
                        number(ReplicaCalculator.percent(usage.used(), usage.measured())) + "%", "%");
    }

    private ReplicaCalculator calculator() {
        var behavior = Objects.requireNonNullElse(policy.behavior(), ScalingPolicy.Behavior.DEFAULT);
        return new ReplicaCalculator(fleet.size(), behavior.down().tolerance(), behavior.up().tolerance());
    }

    private ScalingDecision.Proposal fromLoad(String name, Function<LoadSample, ScalingDecision.Proposal> proposal) {
        return metrics.load(now).map(proposal).orElseGet(() -> missing(name, "the hive-mind is silent"));
    }

    private static ScalingDecision.Proposal proposal(ScalingPolicy.Metric metric, int agents, String value,
            String unit) {
        return new ScalingDecision.Proposal(metric.name(), agents,
                value + ", target " + number(metric.target()) + unit);
    }

    private static ScalingDecision.Proposal missing(String name, String why) {
        return new ScalingDecision.Proposal(name, null, why);
    }

    private static String number(double value) {
        return value == Math.rint(value) || value >= 100
                ? String.valueOf(Math.round(value))
                : String.valueOf(Math.round(value * 1e3) / 1e3);
    }
}
