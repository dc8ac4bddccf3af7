package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.ActOnDecision.Act;
import io.claudeflow.swarm.hivemind.port.DecisionRequests;
import io.claudeflow.swarm.hivemind.port.DecisionRequests.Seen;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.voting.Decision;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.time.Duration;

/** Handles {@code /v1/decisions}: reads requests, calls the leader and writes responses. */
final class DecisionRoutes {
    private static final String PATH = "/v1/decisions/";

    private DecisionRoutes() {}

    static Future<HttpReply> serve(DecisionRequests leader, ApiRequest request, MultiMap said) {
        var caller = leader.caller(request.token());
        if (!request.route().takesQuery()) {
            QueryParameters.none(said);
        }
        var body = request.body();
        return switch (request.route()) {
            case PROPOSE -> leader.propose(caller, DecisionBody.draft(body, request.requestId()))
                    .map(opened -> HttpReply.json(opened.created() ? 201 : 200, DecisionResponse.of(opened.decision()))
                            .with("Location", PATH + opened.decision().decision().id()));
            case DECISION -> {
                var look = Queries.look(said);
                yield leader.read(caller, request.id(), look.patience(), look.index()).map(DecisionRoutes::shown);
            }
            case DECISIONS -> {
                var query = Queries.decisions(said);
                yield Future.succeededFuture(
                        HttpReply.json(200,
                                DecisionResponse.Decisions.of(leader.list(caller, query.state(), query.limit()))));
            }
            case VOTE -> leader.vote(caller, request.id(), DecisionBody.vote(body))
                    .map(receipt -> HttpReply.json(201, receipt));
            case BALLOTS -> leader.read(caller, request.id(), Duration.ZERO, 0)
                    .map(seen -> HttpReply.json(200, BallotsResponse.of(counted(seen))));
            case TALLY -> leader.read(caller, request.id(), Duration.ZERO, 0)
                    .map(seen -> HttpReply.json(200, DecisionResponse.tally(counted(seen))));
            case VETO -> leader.act(caller, request.id(), Act.VETO, TaskChangeBody.reason(body), Duration.ZERO)
                    .map(DecisionRoutes::shown);
            case CANCEL_DECISION ->
                leader.act(caller, request.id(), Act.CANCEL, TaskChangeBody.reason(body), Duration.ZERO)
                        .map(DecisionRoutes::shown);
            case EXTEND ->
                leader.act(caller, request.id(), Act.EXTEND, "", DecisionBody.more(body)).map(DecisionRoutes::shown);
            default -> throw new IllegalStateException(request.route() + " is not about decisions");
        };
    }

    private static HttpReply shown(Seen decision) {
        return HttpReply.json(200, DecisionResponse.of(decision));
    }

    /** Throws Forbidden while the decision is open, because votes are secret until it closes. */
    private static Decision counted(Seen seen) {
        if (seen.decision().open()) {
            throw new SwarmException(ErrorCode.FORBIDDEN, "ballots are shown once the decision is made");
        }
        return seen.decision();
    }
}
