package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.gateway.port.GatewayMetrics;
import io.claudeflow.swarm.gateway.port.ToolServer;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemHandler;
import io.claudeflow.swarm.kit.http.TokenHandler;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.replica.Draining;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.Prices;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.token.Caller;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves {@link GatewayProtocol}. It has its own router, because its answers are streams and its errors have the providers' shape. */
public final class ModelGateway implements Handler<HttpServerRequest> {
    /** How often {@link #refresh} has to be called. */
    public static final Duration REFRESH = Duration.ofSeconds(2);
    /** The requests that are in progress, together. Each is held about three times while it is parsed. */
    private static final long ALL_BODIES = 2L * GatewayProtocol.LONGEST_REQUEST;
    /** Requests in the flex tier wait for minutes, so they must leave room for the others. */
    private static final long FLEX_BODIES = ALL_BODIES / 2;
    private static final int MAX_ARGUMENTS_LENGTH = 1 << 20;
    /** Longer bodies are parsed on a worker thread. */
    private static final int SHORT_BODY = 64 << 10;

    private final ModelCall.Parts parts;
    private final Providers providers;
    private final ToolCalls tools;
    private final TokenHandler<Caller> token;
    private final Router router;
    private int openRequests;
    private long flexBytes;
    private boolean stopping;

    /** The parts that the composition root provides. */
    public record Service(Vertx vertx, HivemindLeader leader, CallerAuthenticator callers, GatewayMetrics metrics,
            Tracer tracer,
            InstantSource clock, Outbound outbound, Duration timeout, AwakeClock awake) {}

    public ModelGateway(Service service, GatewayConfig config, Keys keys, Prices prices,
            Function<GatewayConfig.ToolServer, ToolServer> toolServers) {
        var vertx = service.vertx();
        parts = new ModelCall.Parts(vertx, new Admissions(vertx, service.leader(), config.budget(), service.clock()),
                keys,
                service.metrics(), service.tracer(), service.timeout(), service.awake(), prices);
        providers = new Providers(vertx, config, keys, service.outbound());
        tools = new ToolCalls(parts, config.tools(), toolServers);
        token = TokenHandler.of(service.callers()::of);
        var bodies = new BodyReader(vertx, ALL_BODIES, Duration.ofMinutes(1));
        router = Router.router(vertx);
        router.route().handler(this::accept).handler(token);
        router.get(GatewayProtocol.NAMED_MODEL)
                .handler(routing -> HttpReply.json(200, providers.named(modelName(routing))).send(routing.request()));
        router.get(GatewayProtocol.NAMED_MODEL_CHECK)
                .handler(routing -> HttpReply.send(routing, providers.check(modelName(routing))
                        .map(problem -> HttpReply.json(200, new GatewayProtocol.ModelProblem(problem)))));
        router.get(GatewayProtocol.MODELS + "/models").handler(this::listModels);
        router.get(GatewayProtocol.MODELS + "/models/*").handler(this::showModel);
        router.route(GatewayProtocol.MODELS + "/*")
                .handler(bodies.handler(GatewayProtocol.LONGEST_REQUEST, this::acceptModelCall));
        router.get(GatewayProtocol.TOOLS + ":server")
                .handler(routing -> HttpReply.send(routing,
                        tools.list(parameter(routing, "server")).map(listed -> HttpReply.json(200, listed))));
        router.post(GatewayProtocol.TOOLS + ":server/:tool")
                .handler(bodies.handler(MAX_ARGUMENTS_LENGTH, this::callTool));
        router.route()
                .handler(routing -> routing.fail(new SwarmException(ErrorCode.NOT_FOUND,
                        "nothing at " + routing.request().path() + "; the gateway has " + GatewayProtocol.MODELS
                                + " and " + GatewayProtocol.TOOLS + "SERVER")));
        ProblemHandler.install(router, (_, cause) -> GatewayProtocol.error(cause));
    }

    @Override
    public void handle(HttpServerRequest request) {
        router.handle(request);
    }

    private void accept(RoutingContext routing) {
        if (stopping) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "this pod of the model gateway is stopping");
        }
        openRequests++;
        routing.addEndHandler(_ -> openRequests--);
        routing.next();
    }

    /** Refuses new calls, which agents then send to another pod, and waits for the open ones. */
    public Future<Void> drain(Draining server, Duration timeout) {
        stopping = true;
        return server.stop(timeout, () -> openRequests > 0);
    }

    private static String parameter(RoutingContext routing, String name) {
        return Objects.requireNonNull(routing.pathParam(name));
    }

    private static String modelName(RoutingContext routing) {
        return Objects.toString(routing.queryParams().get("name"), "");
    }

    private Future<?> callTool(RoutingContext routing, Buffer body) {
        return tools.call(caller(routing), parameter(routing, "server"), parameter(routing, "tool"), body)
                .onSuccess(result -> HttpReply.json(200, result).send(routing.request()));
    }

    private GatewayCaller caller(RoutingContext routing) {
        var run = GatewayProtocol.Run.of(routing.request().getHeader(GatewayProtocol.RUN));
        if (token.caller(routing) instanceof Caller.Agent agent) {
            return new GatewayCaller(routing.request(), agent.name(), run);
        }
        throw new SwarmException(ErrorCode.FORBIDDEN,
                "only tasks call language models, because their usage is counted by task");
    }

    /** Some clients ask for the models when they start. The list has the fields of both OpenAI and Anthropic. */
    private void listModels(RoutingContext routing) {
        var models = Optional.ofNullable(caller(routing).run().choice().model())
                .stream()
                .map(ModelGateway::describe)
                .toList();
        HttpReply.json(200, Map.of("object", "list", "data", models, "has_more", false)).send(routing.request());
    }

    /** The model that {@link #listModels} names is known here, because many providers lack this path. */
    private void showModel(RoutingContext routing) {
        var name = parameter(routing, "*");
        if (name.equals(caller(routing).run().choice().model())) {
            HttpReply.json(200, describe(name)).send(routing.request());
        } else {
            routing.next();
        }
    }

    private static Map<String, Object> describe(String model) {
        return Map.of("id", model, "object", "model", "type", "model", "display_name", model, "created", 0, "owned_by",
                "swarm");
    }

    private Future<?> acceptModelCall(RoutingContext routing, Buffer body) {
        var caller = caller(routing);
        int bytes = caller.run().flex() ? body.length() : 0;
        if (flexBytes + bytes > FLEX_BODIES) {
            throw new SwarmException(ErrorCode.EXHAUSTED,
                    "the requests that wait in the flex tier fill their share of the gateway's memory");
        }
        var call = callModel(routing, caller, body);
        flexBytes += bytes;
        return call.andThen(_ -> flexBytes -= bytes);
    }

    private Future<?> callModel(RoutingContext routing, GatewayCaller caller, Buffer body) {
        var path = routing.normalizedPath().substring(GatewayProtocol.MODELS.length());
        var method = routing.request().method();
        var query = routing.request().query();
        return callNext(routing, caller,
                providers.targets(caller.run(), ModelRequest.portable(path), parts.admissions().now()).iterator(),
                choice -> {
                    Supplier<ModelRequest> read = () -> ModelRequest.of(method, path, query, body, choice,
                            caller.run().flex());
                    return body.length() <= SHORT_BODY
                            ? Future.succeededFuture(read.get())
                            : parts.vertx().executeBlocking(read::get, false);
                });
    }

    private Future<Void> callNext(RoutingContext routing, GatewayCaller caller, Iterator<Providers.Target> targets,
            Function<AgentModel.Choice, Future<ModelRequest>> requests) {
        var target = targets.next();
        return requests.apply(target.choice()).compose(request -> {
            var call = new ModelCall(parts, caller, target, request, targets.hasNext());
            routing.addEndHandler(_ -> call.abandon());
            return call.run();
        }).compose(answered -> answered ? Future.succeededFuture() : callNext(routing, caller, targets, requests));
    }

    /** Reads the keys again, and finds out whether the models can be used. It makes no call that a provider would charge for. */
    public Future<NeuralReply.ModelStatus> refresh() {
        var budgetSpent = parts.admissions().report();
        return parts.vertx()
                .executeBlocking(Executors.callable(parts.keys()::read), false)
                .map(_ -> providers.trouble(parts.admissions().now())
                        .orElse(new NeuralReply.ModelStatus(
                                budgetSpent.isEmpty() ? NeuralReply.ModelState.READY : NeuralReply.ModelState.FAILED,
                                budgetSpent, !budgetSpent.isEmpty())));
    }

    public Future<Void> close() {
        return parts.vertx().executeBlocking(Executors.callable(tools::close), false).mapEmpty();
    }
}
