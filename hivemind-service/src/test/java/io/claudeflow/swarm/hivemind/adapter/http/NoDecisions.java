package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.ActOnDecision.Act;
import io.claudeflow.swarm.hivemind.port.DecisionRequests;
import io.claudeflow.swarm.voting.Decision;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Must not be called. */
final class NoDecisions implements DecisionRequests {
    @Override
    public Caller caller(String token) {
        throw new AssertionError("nobody asks");
    }

    @Override
    public Future<Opened> propose(Caller caller, Draft draft) {
        throw new AssertionError("nobody asks");
    }

    @Override
    public Future<Seen> read(Caller caller, String id, Duration wait, long after) {
        throw new AssertionError("nobody asks");
    }

    @Override
    public List<Seen> list(Caller caller, Decision.@Nullable State state, int limit) {
        throw new AssertionError("nobody asks");
    }

    @Override
    public Future<Receipt> vote(Caller caller, String id, Vote vote) {
        throw new AssertionError("nobody asks");
    }

    @Override
    public Future<Seen> act(Caller caller, String id, Act act, String reason, Duration more) {
        throw new AssertionError("nobody asks");
    }
}
