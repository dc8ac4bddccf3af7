package io.claudeflow.swarm.autoscaler.adapter;

import io.claudeflow.swarm.autoscaler.decision.Autoscaler;
import io.claudeflow.swarm.autoscaler.decision.DecisionLog;
import io.claudeflow.swarm.autoscaler.forecast.Forecaster;
import io.claudeflow.swarm.autoscaler.forecast.Quantiles;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers the neural service's forecast of the demand. Without that service, or enough history, there is none. */
public record NeuralForecasts(Vertx vertx, Bus bus, String clusterUid, Autoscaler autoscaler, DecisionLog log) {
    private static final Logger LOG = LoggerFactory.getLogger(NeuralForecasts.class);
    private static final double HIGHEST_LEVEL = 0.99;

    public void poll(ScalingPolicy policy) {
        var prediction = policy.prediction();
        var last = log.latest().map(entry -> entry.decision().forecast()).orElse(null);
        if (prediction == null || last == null) {
            return;
        }
        var levels = Quantiles.LEVELS.stream().mapToDouble(level -> Math.min(level, HIGHEST_LEVEL)).toArray();
        vertx.executeBlocking(autoscaler::demand)
                .map(series -> new NeuralCommand.Forecast(
                        Objects.requireNonNullElse(prediction.model(), DeclaredModel.SWARM_LOAD),
                        new NeuralCommand.Series.Values(series),
                        Math.ceilDiv(last.horizonSeconds(), Forecaster.STEP),
                        Arrays.stream(levels).distinct().toArray(), null))
                .compose(command -> bus.requestAny(NeuralChannels.SERVICE,
                        new NeuralCommand.Request(clusterUid, command),
                        TraceContext.unsampled(), Duration.ofSeconds(Forecaster.STEP)))
                .map(reply -> ((NeuralReply.Quantiles) reply).quantiles())
                .map(byLevel -> new Quantiles(Arrays.stream(levels)
                        .map(level -> highest(Objects.requireNonNull(byLevel.get(level))))
                        .toArray()))
                .compose(forecast -> vertx
                        .executeBlocking(Executors.callable(() -> autoscaler.offer("neural", forecast))))
                .onFailure(cause -> LOG.atDebug().setCause(cause).log("no forecast from the neural service"));
    }

    private static double highest(float[] steps) {
        return IntStream.range(0, steps.length).mapToDouble(at -> steps[at]).reduce(0, Math::max);
    }
}
