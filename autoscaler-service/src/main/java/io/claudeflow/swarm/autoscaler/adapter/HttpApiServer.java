package io.claudeflow.swarm.autoscaler.adapter;

import io.claudeflow.swarm.autoscaler.decision.Autoscaler;
import io.claudeflow.swarm.autoscaler.decision.DecisionLog;
import io.claudeflow.swarm.autoscaler.simulation.TraceRecorder;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemHandler;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.kit.http.Routes;
import io.claudeflow.swarm.kit.http.Servers;
import io.claudeflow.swarm.kit.http.TokenHandler;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Takes custom metrics, and shows decisions and the trace, to the swarm's agents and people. */
public final class HttpApiServer {
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the autoscaler", Map.of());
    private static final int MAX_BODY_BYTES = 64;
    private static final Pattern NUMBER = Pattern.compile("([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]{1,2})?");

    private final Vertx vertx;
    private final Router router;

    private record Call(Map<String, String> path, MultiMap query, String body) {}

    public HttpApiServer(Vertx vertx, CallerAuthenticator callers, Autoscaler autoscaler, DecisionLog log,
            TraceRecorder trace) {
        this.vertx = vertx;
        var token = TokenHandler.of(callers::of);
        var bodies = new BodyReader(vertx, 1 << 16, Duration.ofSeconds(10));
        router = Router.router(vertx);
        Map.<String, Function<Call, HttpReply>>of( //
                "PUT /v1/metrics/{name}", call -> push(autoscaler, call), //
                "GET /v1/decision", call -> explain(log, call), //
                "GET /v1/decisions", _ -> HttpReply.json(200, log.since(Instant.now().minus(Duration.ofHours(1)))), //
                "GET /v1/trace", _ -> HttpReply.of(200, "text/csv", Buffer.buffer(trace.csv())))
                .forEach((name, endpoint) -> Routes.add(router, name)
                        .handler(token)
                        .handler(bodies.handler(MAX_BODY_BYTES, (routing, body) -> answer(routing, body, endpoint))));
        Routes.refuseOthers(router, "there are /v1/metrics/{name}, /v1/decision, /v1/decisions and /v1/trace");
        ProblemHandler.install(router, (_, cause) -> HttpReply.problem(PROBLEMS.of(cause)));
    }

    public Future<HttpServer> listen(String pod, Certificates certificates) {
        var server = vertx.createHttpServer(certificates.shownOn(new HttpServerOptions().setIdleTimeout(60)));
        return Servers.listen(server.requestHandler(router), ServerAddress.of(pod), MeshPorts.AUTOSCALER, "the API");
    }

    private Future<?> answer(RoutingContext routing, Buffer body, Function<Call, HttpReply> endpoint) {
        var call = new Call(routing.pathParams(), QueryParameters.of(routing), body.toString().strip());
        return vertx.executeBlocking(() -> endpoint.apply(call)).onSuccess(reply -> reply.send(routing.request()));
    }

    private static HttpReply push(Autoscaler autoscaler, Call call) {
        if (!NUMBER.matcher(call.body()).matches()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "the value is '" + call.body() + "', and has to be a number from 0, for example 12.5");
        }
        autoscaler.push(Objects.requireNonNull(call.path().get("name")), Double.parseDouble(call.body()));
        return new HttpReply(204, Map.of(), Buffer.buffer());
    }

    private static HttpReply explain(DecisionLog log, Call call) {
        var query = new QueryParameters(call.query(), Set.of("at"));
        var at = query.value("at", "times such as 2030-01-31T14:05:00Z, and ages such as 10m", HttpApiServer::time);
        query.finish();
        return HttpReply.json(200, log.at(at == null ? Instant.MAX : at));
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            return Instant.now().minus(Durations.parse(text));
        }
    }
}
