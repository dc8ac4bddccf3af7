package io.claudeflow.swarm.autoscaler.adapter;

import io.claudeflow.swarm.autoscaler.decision.Autoscaler;
import io.claudeflow.swarm.autoscaler.metric.Reading;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.autoscaler.AutoscalerChannels;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Hears the swarm's load, and answers the mesh operator. */
public final class BusApiServer {
    private final Vertx vertx;
    private final Bus bus;
    private final String clusterUid;
    private final Autoscaler autoscaler;
    private final Consumer<LoadSample> recorder;
    private volatile @Nullable ScalingPolicy policy;
    private volatile boolean heard;

    public BusApiServer(Vertx vertx, String clusterUid, Autoscaler autoscaler, Consumer<LoadSample> recorder) {
        this.vertx = vertx;
        this.bus = new Bus(vertx);
        this.clusterUid = clusterUid;
        this.autoscaler = autoscaler;
        this.recorder = recorder;
    }

    public Future<Bus.Registration> subscribeToLoad() {
        return bus.subscribe(AutoscalerChannels.LOAD, this::observe);
    }

    public Future<Bus.Registration> serveDecisions() {
        return bus.serve(AutoscalerChannels.EVALUATE, (request, _) -> decide(request));
    }

    public Optional<ScalingPolicy> policy() {
        return Optional.ofNullable(policy);
    }

    private void observe(AutoscalerChannels.Load load) {
        if (load.clusterUid().equals(clusterUid)) {
            var _ = vertx.executeBlocking(Executors.callable(() -> {
                autoscaler.observe(load.sample());
                recorder.accept(load.sample());
                heard = true;
            }));
        }
    }

    private Future<ScalingDecision> decide(AutoscalerChannels.Evaluate request) {
        if (!request.clusterUid().equals(clusterUid) || !heard) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "the autoscaler has not heard this swarm's hive-mind yet");
        }
        policy = request.policy();
        return vertx.executeBlocking(() -> {
            request.metrics().forEach((name, value) -> autoscaler.report(name, Reading.of(value)));
            return autoscaler.decide(request.policy(), request.fleet());
        }).map(Objects::requireNonNull);
    }
}
