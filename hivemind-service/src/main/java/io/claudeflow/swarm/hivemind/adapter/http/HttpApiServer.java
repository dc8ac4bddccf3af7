package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.port.LeaderServices;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.OpenApiDocument;
import io.claudeflow.swarm.kit.http.ProblemDetails;
import io.claudeflow.swarm.kit.http.ProblemHandler;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.ProblemMapper.Kind;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.kit.http.Routes;
import io.claudeflow.swarm.kit.http.TokenHandler;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.voting.DecisionCodes;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hive-mind's HTTP API. Every replica serves it on its gateway port, together with gRPC: HTTP/2 requests with gRPC's content type go to
 * gRPC. The leader answers; other replicas forward a request to it, once. Without a leader the status is 503.
 *
 * <p>Used on the gateway's Vert.x context, which is also the hive-mind's.
 */
public final class HttpApiServer {
    private static final Logger LOG = LoggerFactory.getLogger(HttpApiServer.class);
    private static final String GRPC = "application/grpc";
    private static final String ROUTE = "swarm.route";
    private static final String NO_ROUTE = "none";
    /** How often to check for a new leader while a forwarded request is pending, in milliseconds. */
    private static final long LEADER_CHANGE_POLL_MILLIS = 250;
    /**
     * How many times a request checks for a leader before it is refused. Electing a new leader takes a second or two, and waiting for it
     * saves the client a retry.
     */
    private static final int MAX_LEADER_CHECKS = 40;
    private static final long LEADER_POLL_MILLIS = 50;
    /** Invalid means that the ledger's rules reject the request; a request that cannot be read has status 400. */
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the hive-mind", Map.ofEntries(
            Map.entry(ErrorCode.INVALID, new Kind(422, "The task cannot be taken")),
            Map.entry(ErrorCode.FORBIDDEN, new Kind(403, "This is another submitter's")),
            Map.entry(ErrorCode.INDETERMINATE, new Kind(503, "It is not known whether it was done")),
            Map.entry(TaskRequests.TOPOLOGY_FORBIDS, new Kind(403, "No edge of the topology leads there")),
            Map.entry(TaskRequests.FORGOTTEN, new Kind(410, "The task has ended and is forgotten")),
            Map.entry(TaskRequests.CONFLICT, new Kind(409, "The request id belongs to something else")),
            Map.entry(DecisionCodes.NOT_IN_ELECTORATE, new Kind(403, "This agent does not vote here")),
            Map.entry(DecisionCodes.UNKNOWN_OPTION, new Kind(422, "That cannot be chosen")),
            Map.entry(DecisionCodes.INVALID_RANKING, new Kind(422, "That cannot be chosen")),
            Map.entry(DecisionCodes.BALLOT_ALREADY_CAST, new Kind(409, "The agent has voted")),
            Map.entry(DecisionCodes.DECISION_CLOSED, new Kind(409, "The decision is made")),
            Map.entry(DecisionCodes.DECISION_FINAL, new Kind(409, "The decision is final")),
            Map.entry(DecisionCodes.STALE_QUEEN_TERM, new Kind(412, "Another queen reigns")),
            Map.entry(DecisionCodes.TOO_MANY_OPEN, new Kind(429, "Too many decisions are open")),
            Map.entry(DecisionCodes.TOO_FEW_VOTERS, new Kind(422, "Too few agents could vote"))));

    private final Vertx vertx;
    private final IntFunction<SocketAddress> address;
    private final RequestMetrics meters;
    private final RequestLimits bounds;
    private final Router router;
    private final Connections connections;
    private final LeaderProxy client;
    private Supplier<@Nullable LeaderServices> leads = () -> null;
    private IntSupplier leader = () -> -1;
    private Handler<RoutingContext> events = RoutingContext::next;
    private Predicate<HttpServerRequest> eventBus = _ -> false;
    private int requests;
    /** The number of requests that wait for a leader or for its reply, including those whose clients have disconnected. */
    private int unanswered;

    /** @param address returns the gateway address of the replica with that ordinal */
    public HttpApiServer(Vertx vertx, IntFunction<SocketAddress> address, RequestMetrics meters,
            Certificates certificates) {
        this(vertx, address, meters, certificates, RequestLimits.DEFAULT);
    }

    HttpApiServer(Vertx vertx, IntFunction<SocketAddress> address, RequestMetrics meters, Certificates certificates,
            RequestLimits bounds) {
        this.vertx = vertx;
        this.address = address;
        this.meters = meters;
        this.bounds = bounds;
        connections = new Connections(vertx, bounds.connections(), bounds.idle());
        client = new LeaderProxy(vertx, certificates);
        router = router();
    }

    private Router router() {
        var token = TokenHandler.of(Function.identity());
        var bodies = new BodyReader(vertx, RequestLimits.BODIES, bounds.body());
        var routes = Router.router(vertx);
        routes.route().order(Integer.MIN_VALUE).handler(this::admit);
        for (var route : Route.values()) {
            var added = Routes.add(routes, route.toString())
                    .handler(routing -> routing.put(ROUTE, route.toString()).next());
            int maxBodyBytes = route == Route.SUBMIT || route == Route.RETRY
                    ? RequestLimits.TASK_BODY
                    : RequestLimits.BODY;
            switch (route) {
                case DESCRIPTION -> added.handler(new OpenApiDocument(HttpApiServer.class));
                case BUS_DESCRIPTION -> added.handler(new OpenApiDocument(HttpApiServer.class, "asyncapi.yaml"));
                case EVENTS -> added.handler(routing -> events.handle(routing));
                default -> added.handler(token)
                        .handler(bodies.handler(maxBodyBytes,
                                (routing,
                                        body) -> answer(new ApiRequest(route, routing, token.caller(routing), body))));
            }
        }
        Routes.refuseOthers(routes, Route.DESCRIPTION + " says what there is");
        ProblemHandler.install(routes, (request, cause) -> refused(request, PROBLEMS.of(cause)));
        return routes;
    }

    /**
     * Sets how requests find the leader. Call before the start.
     *
     * @param leads  returns this replica's services; null: it is not the leader
     * @param leader returns the leader's ordinal; -1: no leader is known
     */
    public void leader(Supplier<@Nullable LeaderServices> leads, IntSupplier leader) {
        this.leads = leads;
        this.leader = leader;
    }

    /**
     * Adds what each replica serves without the leader. Call before the start.
     *
     * @param events   handles {@code GET /v1/events}
     * @param eventBus handles a request if it is for the event bus, and returns whether it was
     */
    public void streams(Handler<RoutingContext> events, Predicate<HttpServerRequest> eventBus) {
        this.events = events;
        this.eventBus = eventBus;
    }

    /** Call it when a connection has become a WebSocket, to which the limits of HTTP connections do not apply. */
    public void upgraded(HttpConnection connection) {
        connections.closed(connection);
    }

    /** Handles all requests of a server, and passes those for gRPC to {@code grpc}. Call before the server listens. */
    public void serve(HttpServer server, Handler<HttpServerRequest> grpc) {
        server.connectionHandler(connections::opened).requestHandler(request -> {
            if (isGrpc(request)) {
                var _ = connections.begun(request);
                grpc.handle(request);
            } else if (!eventBus.test(request)) {
                router.handle(request);
            }
        });
    }

    private static boolean isGrpc(HttpServerRequest request) {
        var type = request.getHeader(HttpReply.CONTENT_TYPE);
        return request.version() == HttpVersion.HTTP_2 && type != null && type.startsWith(GRPC);
    }

    /** Closes the connections to other replicas. */
    public Future<Void> stop() {
        return client.close();
    }

    /** Counts and measures a request, and refuses it if there are too many requests or connections. */
    private void admit(RoutingContext routing) {
        long begin = System.nanoTime();
        boolean withinConnectionLimit = connections.begun(routing.request());
        requests++;
        routing.addEndHandler(_ -> {
            requests--;
            connections.ended(routing.request());
            meters.answered(routing.get(ROUTE, NO_ROUTE), Routes.status(routing), System.nanoTime() - begin);
        });
        if (!withinConnectionLimit) {
            routing.response().putHeader("Connection", "close");
        }
        if (!withinConnectionLimit || requests > bounds.requests() || unanswered >= bounds.requests()) {
            throw new SwarmException(ErrorCode.EXHAUSTED, "too many requests are on their way: ask again later");
        }
        routing.next();
    }

    private static HttpReply refused(HttpServerRequest request, ProblemDetails problem) {
        LOG.atInfo()
                .addKeyValue("method", request.method())
                .addKeyValue("path", request.path())
                .addKeyValue("status", problem.status())
                .addKeyValue("code", problem.code())
                .addKeyValue("reason", problem.detail())
                .log("request refused");
        return HttpReply.problem(problem);
    }

    /**
     * Answers a request. The future completes when the request's body is no longer needed. On the leader, that is as soon as the body is parsed,
     * although the response may wait for a task to end.
     */
    private Future<Void> answer(ApiRequest request) {
        var routing = request.routing();
        unanswered++;
        var begun = services(MAX_LEADER_CHECKS).map(services -> services == null
                ? new Begun(forward(request), true)
                : new Begun(serve(services, request), false));
        HttpReply.send(routing, begun.compose(Begun::reply).andThen(_ -> unanswered--));
        return begun.compose(it -> it.holdsBody() ? it.reply() : Future.succeededFuture()).otherwiseEmpty().mapEmpty();
    }

    private record Begun(Future<HttpReply> reply, boolean holdsBody) {}

    /** Returns this replica's services, or null if it is not the leader. Completes as soon as a leader is known, or when no checks are left. */
    private Future<@Nullable LeaderServices> services(int checksLeft) {
        var localServices = leads.get();
        return localServices != null || checksLeft == 0 || leader.getAsInt() >= 0
                ? Future.succeededFuture(localServices)
                : vertx.timer(LEADER_POLL_MILLIS, TimeUnit.MILLISECONDS).compose(_ -> services(checksLeft - 1));
    }

    private Future<HttpReply> forward(ApiRequest apiRequest) {
        var request = apiRequest.routing().request();
        var body = apiRequest.body();
        int ordinal = leader.getAsInt();
        if (ordinal < 0 || request.getHeader(LeaderProxy.PASSED_ON) != null) {
            return Future.failedFuture(
                    new SwarmException(ErrorCode.UNAVAILABLE, "no leader is known at the moment: ask again"));
        }
        var id = UUID.randomUUID().toString();
        long leaderCheckTimer = vertx.setPeriodic(LEADER_CHANGE_POLL_MILLIS, _ -> client.leads(leader.getAsInt()));
        return client.ask(ordinal, address.apply(ordinal), request, id, body)
                .onComplete(_ -> vertx.cancelTimer(leaderCheckTimer))
                .recover(cause -> Future.failedFuture(
                        apiRequest.route() == Route.SUBMIT ? TaskBody.unsure(cause, body, id) : asUnavailable(cause)));
    }

    /** Requests other than submissions can always be repeated, so they fail with Unavailable. */
    private static Throwable asUnavailable(Throwable cause) {
        return new SwarmException(ErrorCode.UNAVAILABLE, String.valueOf(cause.getMessage()), cause);
    }

    private static Future<HttpReply> serve(LeaderServices services, ApiRequest request) {
        var query = QueryParameters.of(request.routing());
        return switch (request.route()) {
            case SUBMIT, READ, PLACEMENT, LIST, CANCEL, CHANGE, RETRY, ITEMS, LOGS, CONVERSATIONS, APPROVAL ->
                TaskRoutes.serve(services.tasks(), request, query);
            case PROPOSE, DECISION, DECISIONS, VOTE, BALLOTS, TALLY, VETO, CANCEL_DECISION, EXTEND ->
                DecisionRoutes.serve(services.decisions(), request, query);
            case TOPOLOGY -> {
                QueryParameters.none(query);
                services.decisions().caller(request.token());
                yield Future.succeededFuture(HttpReply.json(200, TopologyResponse.of(services.formation().get())));
            }
            case USAGE -> {
                new QueryParameters(query, Set.of("by")).finish();
                if (!services.tasks().caller(request.token()).person()) {
                    throw new SwarmException(ErrorCode.FORBIDDEN, "only people may read the usage of all tasks");
                }
                yield Future
                        .succeededFuture(
                                HttpReply.json(200, UsageResponse.of(services.usage().apply(query.get("by")))));
            }
            case MESSAGE -> MessageRoute.serve(services.messages(), request, query);
            case EVENTS, BUS_DESCRIPTION, DESCRIPTION -> throw new IllegalStateException("needs no leader");
        };
    }
}
