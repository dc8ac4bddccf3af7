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
import java.util.function.Function;

/** Handles {@code /v1/decisions}: reads requests, calls the leader and writes responses. */
final class DecisionRoutes {
    private static final String PATH = "/v1/decisions/";

    private DecisionRoutes() {}

    static Future<HttpReply> serve(DecisionRequests leader, ApiRequest request, MultiMap said) {
        var caller = leader.caller(request.token());
        var body = request.body();
        return switch (request.route()) {
            case PROPOSE -> {
                QueryParameters.none(said);
                yield leader.propose(caller, DecisionBody.draft(body, request.requestId()))
                        .map(opened -> HttpReply
                                .json(opened.created() ? 201 : 200, DecisionResponse.of(opened.decision()))
                                .with("Location", PATH + opened.decision().decision().id()));
            }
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
            case VOTE -> {
                QueryParameters.none(said);
                yield leader.vote(caller, request.id(), DecisionBody.vote(body))
                        .map(receipt -> HttpReply.json(201, receipt));
            }
            case BALLOTS -> {
                QueryParameters.none(said);
                yield leader.read(caller, request.id(), Duration.ZERO, 0)
                        .compose(seen -> counted(seen, BallotsResponse::of));
            }
            case TALLY -> {
                QueryParameters.none(said);
                yield leader.read(caller, request.id(), Duration.ZERO, 0)
                        .compose(seen -> counted(seen, DecisionResponse::tally));
            }
            case VETO -> act(leader, caller, request, said, Act.VETO, TaskChangeBody.reason(body), Duration.ZERO);
            case CANCEL_DECISION ->
                act(leader, caller, request, said, Act.CANCEL, TaskChangeBody.reason(body), Duration.ZERO);
            case EXTEND -> act(leader, caller, request, said, Act.EXTEND, "", DecisionBody.more(body));
            default -> throw new IllegalStateException(request.route() + " is not about decisions");
        };
    }

    private static Future<HttpReply> act(DecisionRequests leader, DecisionRequests.Caller caller, ApiRequest request,
            MultiMap said,
            Act act, String reason, Duration more) {
        QueryParameters.none(said);
        return leader.act(caller, request.id(), act, reason, more).map(DecisionRoutes::shown);
    }

    private static HttpReply shown(Seen decision) {
        return HttpReply.json(200, DecisionResponse.of(decision));
    }

    /** Fails with Forbidden while the decision is open, because votes are secret until it closes. */
    private static Future<HttpReply> counted(Seen seen, Function<Decision, Object> shown) {
        return seen.decision().open()
                ? Future.failedFuture(
                        new SwarmException(ErrorCode.FORBIDDEN, "ballots are shown once the decision is made"))
                : Future.succeededFuture(HttpReply.json(200, shown.apply(seen.decision())));
    }
}
