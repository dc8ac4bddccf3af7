package io.claudeflow.swarm.memory.adapter.bus;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.failover.Leadership;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;

/** Stores the leadership in a register of the hive-mind's ledger. */
public final class BusLeadership implements LeadershipLedger {
    private static final String REGISTER = "memory";

    private final HivemindLeader leader;

    public BusLeadership(HivemindLeader leader) {
        this.leader = leader;
    }

    @Override
    public Future<Edition> read() {
        return ask(new HivemindCommand.ReadRegister(REGISTER));
    }

    @Override
    public Future<Edition> write(Edition read, Leadership next) {
        return ask(new HivemindCommand.WriteRegister(REGISTER, read.version(), Json.write(next)));
    }

    private Future<Edition> ask(HivemindCommand command) {
        return leader.ask(command, HivemindReply.Register.class)
                .map(register -> new Edition(read(register.value()), register.version()));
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
