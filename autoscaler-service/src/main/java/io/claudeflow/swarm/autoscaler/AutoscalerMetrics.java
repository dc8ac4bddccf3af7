package io.claudeflow.swarm.autoscaler;

import io.claudeflow.swarm.autoscaler.decision.DecisionLog;
import io.claudeflow.swarm.kit.metrics.Family;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The service's metrics, all of its last decision. */
final class AutoscalerMetrics {
    private static final Family AGENTS = Family.gauge("swarm_autoscaler_agents", "agents",
            "Agents that are desired, ordered and ready.", "state");
    private static final Family PROPOSALS = Family.gauge("swarm_autoscaler_proposal", "agents",
            "What each metric asks for; NaN while it is missing.", "metric");
    private static final Family ERROR = Family.gauge("swarm_autoscaler_forecast_error", "steps",
            "The recent pinball loss of each source of forecasts.", "source");
    private static final Family COST = Family.gauge("swarm_autoscaler_cost", "1",
            "What the agents have cost in this month, in the currency of the prices.");
    static final List<Family> FAMILIES = List.of(AGENTS, PROPOSALS, ERROR, COST);

    private AutoscalerMetrics() {}

    static Metrics of(DecisionLog log) {
        var metrics = new Metrics(FAMILIES);
        Map.<Family, Function<ScalingDecision, Map<List<String>, Double>>>of( //
                AGENTS,
                last -> Map.of(List.of("desired"), (double) last.desired(), List.of("ordered"), (double) last.size(),
                        List.of("ready"), (double) last.ready()), //
                PROPOSALS,
                last -> last.proposals()
                        .stream()
                        .collect(Collectors.toMap(one -> List.of(one.metric()),
                                one -> one.agents() == null ? Double.NaN : one.agents(), Math::max)), //
                ERROR,
                last -> last.forecast() == null
                        ? Map.of()
                        : last.forecast()
                                .errors()
                                .entrySet()
                                .stream()
                                .collect(Collectors.toMap(one -> List.of(one.getKey()), Map.Entry::getValue)), //
                COST, last -> last.budget() == null ? Map.of() : Map.of(List.of(), last.budget().spent()))
                .forEach((family, values) -> metrics.read(family,
                        () -> log.latest().map(DecisionLog.Entry::decision).map(values).orElse(Map.of())));
        return metrics;
    }
}
