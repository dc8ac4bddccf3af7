package io.claudeflow.swarm.neural.adapter.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BearerToken;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.OpenApiDocument;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.ProblemMapper.Kind;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.kit.http.Router;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.neural.adapter.Calls;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.work.Deadline;
import io.claudeflow.swarm.neural.work.WorkerPool;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Authenticates and routes requests, and hands gRPC calls on the same port over. */
public final class HttpApiServer {
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the neural service", Map.of(
            NeuralCodes.CONFLICT, new Kind(409), NeuralCodes.MODEL_NOT_LOADED, new Kind(409), ErrorCode.EXHAUSTED,
            new Kind(429),
            NeuralCodes.DEADLINE_EXCEEDED, new Kind(504), NeuralCodes.VOLUME_FAILED, new Kind(507)));
    private static final long ALL_BODIES = 32L << 20;
    /** Longer bodies are parsed on a worker thread. */
    private static final int SHORT_BODY = 16 << 10;

    private final Vertx vertx;
    private final Router<Map.Entry<String, Endpoint>> router;
    private final Handler<HttpServerRequest> grpc;
    private final CallerAuthenticator callers;
    private final WorkerPool workers;
    private final Calls calls;
    private final BodyReader bodies;
    private @Nullable HttpServer server;

    public HttpApiServer(Vertx vertx, Map<String, Endpoint> endpoints, Handler<HttpServerRequest> grpc,
            CallerAuthenticator callers, WorkerPool workers, Calls calls) {
        this.vertx = vertx;
        this.grpc = grpc;
        this.callers = callers;
        this.workers = workers;
        this.calls = calls;
        bodies = new BodyReader(vertx, ALL_BODIES, Deadline.USUAL);
        var all = new HashMap<>(endpoints);
        all.put("GET /v1/openapi.yaml",
                Endpoint.open(() -> workers.submit(() -> OpenApiDocument.beside(HttpApiServer.class))));
        router = new Router<>(all.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, route -> route)),
                "/v1/openapi.yaml lists all paths");
    }

    public Future<Void> start(String pod, int port, Certificates certificates) {
        var options = new HttpServerOptions().setHost(ServerAddress.of(pod))
                .setPort(port)
                .setHandle100ContinueAutomatically(true)
                .setIdleTimeout((int) Deadline.LONGEST.plusMinutes(1).toSeconds());
        return vertx.createHttpServer(certificates.shownOn(options))
                .requestHandler(this::handle)
                .listen()
                .onSuccess(listening -> server = listening)
                .mapEmpty();
    }

    public Future<Void> stop() {
        return server == null ? Future.succeededFuture() : server.close();
    }

    private void handle(HttpServerRequest request) {
        if (String.valueOf(request.getHeader(HttpReply.CONTENT_TYPE)).startsWith("application/grpc")) {
            grpc.handle(request);
            return;
        }
        Future.succeededFuture(request)
                .compose(this::answer)
                .onComplete(answer -> (answer.succeeded() ? answer.result() : problem(answer.cause())).send(request));
    }

    private Future<HttpReply> answer(HttpServerRequest request) {
        var match = router.match(request);
        var endpoint = match.endpoint().getValue();
        var agent = endpoint.access() == Endpoint.Access.NONE
                ? null
                : Calls.agent(callers.of(BearerToken.require(request)));
        if (agent != null && endpoint.access() == Endpoint.Access.PERSON) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "agents use models and hand in samples; only people may do this");
        }
        var known = new TreeSet<>(endpoint.parameters());
        known.add("timeout");
        var query = new QueryParameters(QueryParameters.of(request), known);
        var timeout = Objects.requireNonNullElse(query.duration("timeout", Deadline.LONGEST), Deadline.USUAL);
        query.finish();
        var parent = request.getHeader(TraceContext.HEADER);
        return bodies.read(request, endpoint.longestBody()).compose(body -> {
            var deadline = new Deadline(timeout);
            var asked = new Endpoint.Request(match.parameters(), query, body, agent, deadline);
            var context = vertx.getOrCreateContext();
            // The body counts until the work has ended, which may be after its deadline.
            return calls.run(match.endpoint().getKey(), parent == null ? null : TraceContext.parse(parent), deadline,
                    () -> Future.succeededFuture().compose(_ -> {
                        request.response().closeHandler(_ -> deadline.cancel());
                        return body.length() <= SHORT_BODY
                                ? endpoint.answer().apply(asked)
                                : workers.submit(() -> endpoint.answer().apply(asked)).compose(reply -> reply);
                    }).andThen(_ -> context.runOnContext(_ -> bodies.release(body))));
        });
    }

    /** Clients of the Open Inference Protocol read the member {@code error}. */
    static HttpReply problem(Throwable cause) {
        var problem = PROBLEMS.of(cause);
        var body = Json.MAPPER.<ObjectNode>valueToTree(problem).put("error", problem.detail());
        var reply = new HttpReply(problem.status(), HttpReply.problem(problem).headers(),
                Buffer.buffer(body.toString()));
        return problem.status() == 429 ? reply.with(HttpReply.RETRY_AFTER, "1") : reply;
    }
}
