package io.claudeflow.swarm.memory.adapter.bus;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.memory.failover.Leadership;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * Stores the leadership in a register of the hive-mind's ledger, over the event bus. The hive-mind's leader is known from the state that it
 * publishes.
 */
public final class BusLeadership implements LeadershipLedger {
    private static final String REGISTER = "memory";
    private static final int NOBODY = -1;

    private final Bus bus;
    private final String clusterUid;
    private Bus.@Nullable Registration subscription;
    private volatile int leader = NOBODY;

    public BusLeadership(Bus bus, String clusterUid) {
        this.bus = bus;
        this.clusterUid = clusterUid;
    }

    public Future<Void> start() {
        return bus.subscribe(HivemindChannels.STATE, this::heard).onSuccess(made -> subscription = made).mapEmpty();
    }

    public Future<Void> stop() {
        return subscription == null ? Future.succeededFuture() : subscription.end();
    }

    private void heard(SwarmState state) {
        if (state.clusterUid().equals(clusterUid)) {
            leader = state.leader();
        }
    }

    @Override
    public Future<Edition> read() {
        return ask(new HivemindCommand.ReadRegister(REGISTER));
    }

    @Override
    public Future<Edition> write(Edition read, Leadership next) {
        return ask(new HivemindCommand.WriteRegister(REGISTER, read.version(), write(next)));
    }

    private Future<Edition> ask(HivemindCommand command) {
        int asked = leader;
        if (asked == NOBODY) {
            return Future.failedFuture(unknown());
        }
        return bus.request(HivemindChannels.replica(asked), new HivemindCommand.Request(clusterUid, null, command),
                TraceContext.unsampled()).compose(reply -> switch (reply) {
                    case HivemindReply.Register(var value, long version) ->
                        Future.succeededFuture(new Edition(read(value), version));
                    case HivemindReply.NotLeader(int other) -> {
                        leader = other;
                        yield Future.failedFuture(unknown());
                    }
                    default -> Future.failedFuture(
                            new SwarmException(ErrorCode.INTERNAL, "the hive-mind answered " + reply));
                });
    }

    private static SwarmException unknown() {
        return new SwarmException(ErrorCode.UNAVAILABLE, "no leader of the hive-mind is known at the moment");
    }

    private static String write(Leadership leadership) {
        try {
            return Json.MAPPER.writeValueAsString(leadership);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a record that is not JSON", e);
        }
    }

    private static Leadership read(String value) {
        try {
            return value.isEmpty() ? Leadership.NONE : Json.MAPPER.readValue(value, Leadership.class);
        } catch (JsonProcessingException e) {
            throw new SwarmException(ErrorCode.INTERNAL,
                    "the ledger's register '" + REGISTER + "' is of another release: " + e.getMessage(), e);
        }
    }
}
