package io.claudeflow.swarm.operator.mesh.autoscaling;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingStatus;
import io.claudeflow.swarm.api.v1alpha1.cluster.CostSpec;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import io.claudeflow.swarm.operator.shared.spec.AgentTypeAllocation;
import io.claudeflow.swarm.operator.shared.spec.WarmAgents;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a SwarmCluster's spec and status say about its scaling. All that has to outlive a restart is there. */
public record ScalingState(SwarmCluster cluster, AutoscalingSpec spec, int size, Instant now) {
    /** Between two writes that only bring numbers up to date. */
    private static final Duration QUIET = Duration.ofSeconds(15);
    private static final double MILLIS_OF_AN_HOUR = 3.6e6;

    /** Empty while there is nothing to scale. */
    public static Optional<ScalingState> of(SwarmCluster cluster, Instant now) {
        var spec = cluster.getSpec().autoscaling();
        var size = cluster.getSpec().replicas();
        return spec == null || !spec.on() || size == null || cluster.isMarkedForDeletion()
                ? Optional.empty()
                : Optional.of(new ScalingState(cluster, spec, size, now.truncatedTo(ChronoUnit.SECONDS)));
    }

    public ScalingPolicy policy() {
        return ScalingPolicies.of(spec, warm());
    }

    private int warm() {
        return WarmAgents.of(cluster).count();
    }

    /** The last change of the size. An announced one that was never written is forgotten. */
    public AutoscalingStatus.ScaleStatus scale() {
        long generation = cluster.getMetadata().getGeneration();
        var last = cluster.autoscaling()
                .map(AutoscalingStatus::scale)
                .filter(scale -> scale.generation() <= generation);
        return last.filter(scale -> scale.replicas() == size)
                .orElseGet(() -> new AutoscalingStatus.ScaleStatus(size, generation, List.of(),
                        last.isPresent() ? now.toString() : null));
    }

    public boolean held() {
        var since = scale().manualAt();
        // The absolute value, so that a clock that is set back does not hold the size for that long.
        return since != null && Duration.between(Instant.parse(since), now)
                .abs()
                .compareTo(Durations.parse(Objects.requireNonNullElse(spec.manualHold(), "10m"))) < 0;
    }

    /** Null: there are no prices. */
    public Fleet.@Nullable Budget budget() {
        var cost = spec.cost();
        if (cost == null || cost.prices().isEmpty()) {
            return null;
        }
        var month = now.atOffset(ZoneOffset.UTC).withDayOfMonth(1).truncatedTo(ChronoUnit.DAYS);
        double spent = cluster.autoscaling().filter(last -> last.costThisMonth() != null).map(last -> {
            var since = Instant.parse(last.updatedAt());
            return since.isBefore(month.toInstant())
                    ? hourly(cost, size) * hours(month.toInstant(), now)
                    : Objects.requireNonNull(last.costThisMonth())
                            + hourly(cost, last.scale().replicas()) * hours(since, now);
        }).orElse(0.0);
        var policy = policy();
        double floor = hourly(cost, policy.min());
        int further = Math.max(1, policy.max() - policy.min());
        return new Fleet.Budget(Math.round(spent * 1e6) / 1e6,
                cost.monthlyBudget() == null ? null : cost.monthlyBudget().doubleValue(),
                floor, (hourly(cost, policy.min() + further) - floor) / further,
                hours(now, month.plusMonths(1).toInstant()));
    }

    private double hourly(CostSpec cost, int agents) {
        var usual = cost.prices().getOrDefault("default", BigDecimal.ZERO);
        var counts = new HashMap<>(AgentTypeAllocation.of(cluster.getSpec(), agents));
        counts.merge(WarmLabels.TYPE, warm(), Integer::sum);
        return counts.entrySet()
                .stream()
                .mapToDouble(type -> type.getValue() * cost.prices().getOrDefault(type.getKey(), usual).doubleValue())
                .sum();
    }

    private static double hours(Instant from, Instant to) {
        return Math.max(0, Duration.between(from, to).toMillis()) / MILLIS_OF_AN_HOUR;
    }

    public AutoscalingStatus status(ScalingDecision decision, AutoscalingStatus.ScaleStatus scale) {
        var problems = new ArrayList<>(decision.proposals()
                .stream()
                .filter(one -> one.agents() == null)
                .map(one -> "metric " + one.metric() + " is missing: " + one.detail())
                .toList());
        var cost = spec.cost();
        if (cost != null && cost.monthlyBudget() != null && cost.prices().isEmpty()) {
            problems.add("cost.monthlyBudget has no effect without cost.prices");
        }
        if (cost != null && cost.spot() != null && cost.spot().nodeSelector().isEmpty()) {
            problems.add("cost.spot has no effect without its nodeSelector");
        }
        if (warm() < spec.warmAgents()) {
            problems.add(
                    "warm has no effect, because every type has settings of its own; give agentTemplate.types.warm those of one");
        }
        return status(decision.desired(),
                decision.message()
                        + (scale.replicas() > decision.desired() ? "; surplus agents finish their steps" : ""),
                problems, scale);
    }

    /** The status while the agents beyond a size that somebody else has set are drained. */
    public AutoscalingStatus draining(AutoscalingStatus.ScaleStatus scale) {
        return status(size, "the size was set by hand; surplus agents finish their steps",
                cluster.autoscaling().map(AutoscalingStatus::problems).orElse(List.of()), scale);
    }

    /** Without a decision the size stays. */
    public AutoscalingStatus undecided(String problem) {
        return status(size, "the size stays as it is", List.of(problem), scale());
    }

    private AutoscalingStatus status(int desired, String message, List<String> problems,
            AutoscalingStatus.ScaleStatus scale) {
        var budget = budget();
        return new AutoscalingStatus(desired, message, problems, scale, budget == null ? null : budget.spent(),
                now.toString());
    }

    public boolean worthWriting(AutoscalingStatus next) {
        return next.scale().replicas() != size || cluster.autoscaling()
                .map(last -> !last.scale().equals(next.scale()) || !last.problems().equals(next.problems())
                        || last.desired() != next.desired()
                        || Duration.between(Instant.parse(last.updatedAt()), now).abs().compareTo(QUIET) >= 0
                                && !(last.message().equals(next.message())
                                        && Objects.equals(last.costThisMonth(), next.costThisMonth())))
                .orElse(true);
    }
}
