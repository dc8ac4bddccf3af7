package io.claudeflow.swarm.operator.mesh.autoscaling;

import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.MetricSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.PredictionSpec;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.autoscaler.LedgerMetric;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingPolicy;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import java.util.ArrayList;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Fills in the defaults of {@code spec.autoscaling}, and reads the units of its targets. */
public final class ScalingPolicies {
    private static final Pattern TARGET = Pattern.compile("(-?[0-9.]+)(.*)");

    private ScalingPolicies() {}

    public static ScalingPolicy of(AutoscalingSpec spec) {
        return of(spec, spec.warmAgents());
    }

    /** @param warm the warm agents that the swarm can have */
    static ScalingPolicy of(AutoscalingSpec spec, int warm) {
        int min = Objects.requireNonNullElse(spec.minAgents(), AutoscalingSpec.DEFAULT_MIN_AGENTS);
        int max = spec.most();
        var metrics = new ArrayList<>(spec.metrics().stream().map(ScalingPolicies::metric).toList());
        if (spec.prediction() == null || spec.targetUtilization() != null) {
            metrics.add(new ScalingPolicy.Metric(ScalingPolicy.UTILIZATION, ScalingPolicy.Target.UTILIZATION,
                    Objects.requireNonNullElse(spec.targetUtilization(), 80), ""));
        }
        return new ScalingPolicy(Math.min(min, max), max, metrics, Objects.requireNonNullElse(spec.prometheusUrl(), ""),
                warm,
                prediction(spec.prediction()), behavior(spec));
    }

    private static ScalingPolicy.Metric metric(MetricSpec spec) {
        var target = TARGET.matcher(String.valueOf(spec.target().getValue()));
        if (!target.matches()) {
            throw new IllegalArgumentException("target: " + spec.target().getValue() + " is not a number");
        }
        boolean custom = spec.type() == MetricSpec.Type.CUSTOM;
        var name = custom ? String.valueOf(spec.name()) : spec.type().word();
        var query = custom ? Objects.requireNonNullElse(spec.query(), "") : "";
        var unit = target.group(2);
        double number = Double.parseDouble(target.group(1));
        if (!custom && unit.matches("%?")) {
            return new ScalingPolicy.Metric(name, ScalingPolicy.Target.UTILIZATION, number, query);
        }
        if (unit.equals("%")) {
            return new ScalingPolicy.Metric(name, ScalingPolicy.Target.VALUE, number / 100, query);
        }
        var measured = LedgerMetric.of(name).map(LedgerMetric::unit).orElse(LedgerMetric.Unit.AMOUNT);
        if (unit.matches(measured == LedgerMetric.Unit.SECONDS ? "ms|s|m|h|d" : "ms|s|h|d")) {
            return new ScalingPolicy.Metric(name, ScalingPolicy.Target.VALUE,
                    number * Durations.parse("1" + unit).toMillis() / 1e3, query);
        }
        var kind = measured == LedgerMetric.Unit.AMOUNT
                ? ScalingPolicy.Target.AVERAGE_VALUE
                : ScalingPolicy.Target.VALUE;
        var amount = new Quantity(target.group()).getNumericalAmount();
        var warning = custom && unit.equals("m")
                ? "the target " + target.group() + " means " + amount.stripTrailingZeros().toPlainString()
                        + "; for minutes, write "
                        + Math.round(number * 60) + "s"
                : null;
        return new ScalingPolicy.Metric(name, custom ? kind : ScalingPolicy.Target.USAGE, amount.doubleValue(), query,
                warning);
    }

    private static ScalingPolicy.@Nullable Prediction prediction(@Nullable PredictionSpec spec) {
        return spec == null
                ? null
                : new ScalingPolicy.Prediction(spec.model(), seconds(spec.horizon()), seconds(spec.season()),
                        spec.confidence() == null ? 0 : spec.confidence().doubleValue());
    }

    private static int seconds(@Nullable String duration) {
        return duration == null ? 0 : Math.clamp(Durations.parse(duration).toSeconds(), 1, 86_400);
    }

    private static ScalingPolicy.@Nullable Behavior behavior(AutoscalingSpec spec) {
        var given = spec.behavior();
        if (given == null) {
            return spec.prediction() == null ? null : ScalingPolicy.Behavior.PREDICTIVE;
        }
        var defaults = spec.prediction() == null ? ScalingPolicy.Behavior.DEFAULT : ScalingPolicy.Behavior.PREDICTIVE;
        return new ScalingPolicy.Behavior(rules(given.getScaleUp(), defaults.up()),
                rules(given.getScaleDown(), defaults.down()));
    }

    private static ScalingPolicy.Rules rules(@Nullable HPAScalingRules given, ScalingPolicy.Rules defaults) {
        if (given == null) {
            return defaults;
        }
        var select = switch (given.getSelectPolicy()) {
            case null -> defaults.select();
            case "Max" -> ScalingPolicy.Select.MAX;
            case "Min" -> ScalingPolicy.Select.MIN;
            case "Disabled" -> ScalingPolicy.Select.DISABLED;
            default -> throw new IllegalArgumentException("behavior: selectPolicy has to be Max, Min or Disabled");
        };
        int window = Objects.requireNonNullElse(given.getStabilizationWindowSeconds(), defaults.window());
        if (window < 0 || window > 3_600) {
            throw new IllegalArgumentException("behavior: stabilizationWindowSeconds has to be 0 to 3600");
        }
        return new ScalingPolicy.Rules(window,
                given.getTolerance() == null
                        ? defaults.tolerance()
                        : given.getTolerance().getNumericalAmount().doubleValue(),
                select,
                given.getPolicies().isEmpty()
                        ? defaults.limits()
                        : given.getPolicies().stream().map(ScalingPolicies::limit).toList());
    }

    private static ScalingPolicy.RateLimit limit(HPAScalingPolicy given) {
        int value = Objects.requireNonNullElse(given.getValue(), 0);
        int period = Objects.requireNonNullElse(given.getPeriodSeconds(), 0);
        if (!String.valueOf(given.getType()).matches("Pods|Percent") || value < 1 || period < 1 || period > 1_800) {
            throw new IllegalArgumentException(
                    "behavior: a policy needs type Pods or Percent, a value from 1, and periodSeconds from 1 to 1800");
        }
        return new ScalingPolicy.RateLimit(given.getType().equals("Percent"), value, period);
    }
}
