package io.claudeflow.swarm.autoscaler.decision;

import io.claudeflow.swarm.autoscaler.forecast.Learned;
import io.claudeflow.swarm.autoscaler.forecast.Quantiles;
import io.claudeflow.swarm.autoscaler.metric.Reading;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LedgerMetric;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.DoubleSupplier;

/** The state of the running service. Do not call it on an event loop, because a decision may take some tenths of a second to fit a model. */
public final class Autoscaler {
    private final Evaluator evaluator = new Evaluator();
    private final DecisionLog log;
    private final DoubleSupplier seconds;
    private final InstantSource clock;
    private List<String> pushable = List.of();

    /** @param seconds monotonic */
    public Autoscaler(DecisionLog log, DoubleSupplier seconds, InstantSource clock) {
        this.log = log;
        this.seconds = seconds;
        this.clock = clock;
    }

    public synchronized void observe(LoadSample sample) {
        evaluator.observe(seconds.getAsDouble(), sample);
    }

    public synchronized ScalingDecision decide(ScalingPolicy policy, Fleet fleet) {
        pushable = policy.metrics()
                .stream()
                .filter(metric -> metric.kind() == ScalingPolicy.Target.VALUE
                        || metric.kind() == ScalingPolicy.Target.AVERAGE_VALUE)
                .filter(metric -> metric.query().isEmpty() && LedgerMetric.of(metric.name()).isEmpty())
                .map(ScalingPolicy.Metric::name)
                .toList();
        var decision = evaluator.decide(seconds.getAsDouble(), policy, fleet);
        log.add(clock.instant().truncatedTo(ChronoUnit.SECONDS), decision);
        return decision;
    }

    /** Takes a value from an agent or a person. Throws NotFound unless the policy has a custom metric of that name without a query. */
    public synchronized void push(String name, double value) {
        if (log.latest().isEmpty()) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the mesh operator has not named the metrics yet; try again");
        }
        if (!pushable.contains(name)) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    "spec.autoscaling.metrics has no custom metric '" + name + "' without a query; you can send "
                            + pushable);
        }
        report(name, Reading.of(value));
    }

    public synchronized void report(String name, Reading reading) {
        evaluator.metrics().report(seconds.getAsDouble(), name, reading);
    }

    public synchronized double[] demand() {
        return evaluator.forecaster().series();
    }

    public synchronized void offer(String source, Quantiles forecast) {
        evaluator.forecaster().offer(source, forecast);
    }

    public synchronized Learned learned(int season) {
        return evaluator.forecaster().learned(season);
    }

    public synchronized void restore(Learned learned, long missedSeconds) {
        evaluator.forecaster().restore(learned, missedSeconds);
    }
}
