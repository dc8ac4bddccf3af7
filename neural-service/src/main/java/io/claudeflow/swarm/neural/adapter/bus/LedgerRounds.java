package io.claudeflow.swarm.neural.adapter.bus;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.sync.Round;
import io.claudeflow.swarm.neural.sync.RoundLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Keeps rounds in a register of the ledger. */
public record LedgerRounds(HivemindLeader hivemind) implements RoundLog {
    private static final String REGISTER = "neural";
    /** The number of rounds that fit into a register. */
    private static final int KEPT = 7;

    @Override
    public List<Round> read() {
        return rounds(ask(new HivemindCommand.ReadRegister(REGISTER)).value());
    }

    @Override
    public void write(Round round) {
        var register = ask(new HivemindCommand.ReadRegister(REGISTER));
        var rounds = new ArrayList<>(rounds(register.value()));
        boolean overtaken = rounds.stream().anyMatch(other -> other.number() > round.number());
        rounds.removeIf(other -> other.number() == round.number() || other.number() <= round.number() - KEPT);
        rounds.add(round);
        var value = register(rounds);
        if (overtaken
                || !ask(new HivemindCommand.WriteRegister(REGISTER, register.version(), value)).value().equals(value)) {
            throw new SwarmException(NeuralCodes.CONFLICT, "another process has begun a round");
        }
    }

    private HivemindReply.Register ask(HivemindCommand command) {
        return hivemind.ask(command, HivemindReply.Register.class).await();
    }

    static String register(List<Round> rounds) {
        return Json.MAPPER.valueToTree(rounds).toString();
    }

    static List<Round> rounds(String register) {
        try {
            return register.isEmpty()
                    ? List.of()
                    : List.of(Json.MAPPER.readValue(register, Round[].class));
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INTERNAL,
                    "the ledger's register '" + REGISTER + "' is of another release", e);
        }
    }
}
