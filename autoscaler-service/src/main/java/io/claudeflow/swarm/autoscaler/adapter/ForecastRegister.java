package io.claudeflow.swarm.autoscaler.adapter;

import io.claudeflow.swarm.autoscaler.decision.Autoscaler;
import io.claudeflow.swarm.autoscaler.forecast.Learned;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps what the forecast has learned in a register of the ledger, so that it outlives the autoscaler's pod. Use it on one context. */
public final class ForecastRegister {
    private static final Logger LOG = LoggerFactory.getLogger(ForecastRegister.class);
    private static final String NAME = "forecast";
    /** A process that is killed loses what it has learned in this time. */
    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);

    private final Vertx vertx;
    private final HivemindLeader hivemind;
    private final Autoscaler autoscaler;
    private final InstantSource clock;
    private Future<?> work = Future.succeededFuture();
    /** When the register was last written, or first read. Nothing is written before it has been read. */
    private @Nullable Instant synced;

    /** The register's value. */
    record Saved(Instant time, Learned learned) {}

    public ForecastRegister(Vertx vertx, HivemindLeader hivemind, Autoscaler autoscaler, InstantSource clock) {
        this.vertx = vertx;
        this.hivemind = hivemind;
        this.autoscaler = autoscaler;
        this.clock = clock;
    }

    /** Restores the forecast at first, and saves it from then on. A call that fails is repeated by the next one. */
    public void sync(ScalingPolicy policy) {
        var prediction = policy.prediction();
        if (prediction == null || !work.isComplete()
                || synced != null && Duration.between(synced, clock.instant()).abs().compareTo(SAVE_EVERY) < 0) {
            return;
        }
        work = hivemind.ask(new HivemindCommand.ReadRegister(NAME), HivemindReply.Register.class)
                .compose(register -> synced == null
                        ? restore(register.value())
                        : save(register.version(), prediction.season()))
                .onSuccess(_ -> synced = clock.instant())
                .onFailure(cause -> LOG.atDebug().setCause(cause).log("the forecast's register was not reached"));
    }

    private Future<Void> restore(String value) {
        return vertx.executeBlocking(Executors.callable(() -> read(value).ifPresent(saved -> {
            autoscaler.restore(saved.learned(),
                    Math.max(0, Duration.between(saved.time(), clock.instant()).toSeconds()));
            LOG.atInfo().addKeyValue("saved", saved.time()).log("the forecast continues with what it had learned");
        }))).mapEmpty();
    }

    private Future<Void> save(long version, int season) {
        return vertx.executeBlocking(() -> write(new Saved(clock.instant(), autoscaler.learned(season))))
                .compose(value -> hivemind.ask(
                        new HivemindCommand.WriteRegister(NAME, version, Objects.requireNonNull(value)),
                        HivemindReply.Register.class))
                .mapEmpty();
    }

    static String write(Saved saved) {
        return Json.MAPPER.valueToTree(saved).toString();
    }

    /** Empty if nothing was saved, or in a format that this release does not know. The forecast then learns from the start. */
    static Optional<Saved> read(String value) {
        try {
            var json = Json.MAPPER.readTree(value);
            return json.at("/learned/format").asInt() == Learned.FORMAT
                    ? Optional.of(Json.MAPPER.treeToValue(json, Saved.class))
                    : Optional.empty();
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("the saved forecast cannot be read, and is learned again");
            return Optional.empty();
        }
    }
}
