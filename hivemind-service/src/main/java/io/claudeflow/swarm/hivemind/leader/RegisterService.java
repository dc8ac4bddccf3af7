package io.claudeflow.swarm.hivemind.leader;

import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;

/** Reads and writes registers for members of the event bus. */
final class RegisterService {
    private final LedgerView view;
    private final TermProposer log;

    RegisterService(LedgerView view, TermProposer log) {
        this.view = view;
        this.log = log;
    }

    Future<HivemindReply> read(String name) {
        var refusal = Registers.refusal(name);
        if (refusal != null) {
            return refused(refusal);
        }
        var register = view.registers().get(name);
        return Future.succeededFuture(new HivemindReply.Register(register.value(), register.version()));
    }

    Future<HivemindReply> write(LedgerCommand.WriteRegister write) {
        var refusal = view.registers().refusal(write);
        return refusal != null ? refused(refusal) : log.submit(write).compose(result -> switch (result) {
            case LedgerResult.Registered(var register) ->
                Future.succeededFuture(new HivemindReply.Register(register.value(), register.version()));
            case LedgerResult.Refused refused -> refused(refused);
            default -> Future.failedFuture(new IllegalStateException("a register came to " + result));
        });
    }

    private static Future<HivemindReply> refused(LedgerResult.Refused refusal) {
        return Future.failedFuture(new SwarmException(refusal.code(), refusal.message()));
    }
}
