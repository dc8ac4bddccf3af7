package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.OpenApiDocument;
import io.claudeflow.swarm.kit.http.ProblemHandler;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.kit.http.Routes;
import io.claudeflow.swarm.kit.http.Servers;
import io.claudeflow.swarm.kit.http.TokenHandler;
import io.claudeflow.swarm.kit.http.TracingHandler;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.replica.Draining;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.token.Caller;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.neural.adapter.Calls;
import io.claudeflow.swarm.neural.command.InferenceProtocol;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Authenticates and routes requests, and hands over the calls of gRPC, which use the same port. */
public final class HttpApiServer {

    private static final long ALL_BODIES = 2L * InferenceProtocol.MAX_INFERENCE_BYTES;
    /** Longer bodies are parsed on a worker thread. */
    private static final int SHORT_BODY = 16 << 10;

    private final Vertx vertx;
    private final Router router;
    private final Handler<HttpServerRequest> grpc;
    private final TokenHandler<Caller> token;
    private final WorkerPool workers;
    private final Calls calls;

    public HttpApiServer(Vertx vertx, Map<String, Endpoint> endpoints, Handler<HttpServerRequest> grpc,
            CallerAuthenticator callers, WorkerPool workers, Calls calls, Tracer tracer) {
        this.vertx = vertx;
        this.grpc = grpc;
        this.workers = workers;
        this.calls = calls;
        token = TokenHandler.of(callers::of);
        var bodies = new BodyReader(vertx, ALL_BODIES, Deadline.USUAL);
        router = Router.router(vertx);
        // The router tries its routes in order, and most requests are for inference.
        endpoints.keySet().stream().sorted(Comparator.comparing(name -> !name.endsWith("/infer"))).forEach(name -> {
            var endpoint = Objects.requireNonNull(endpoints.get(name));
            var route = Routes.add(router, name).handler(new TracingHandler(tracer, _ -> "neural " + name));
            if (endpoint.access() != Endpoint.Access.NONE) {
                route.handler(token);
            }
            if (endpoint.access() == Endpoint.Access.PERSON) {
                route.handler(this::refuseAgents);
            }
            route.handler(bodies.handler(endpoint.longestBody(), (routing, body) -> answer(endpoint, routing, body)));
        });
        Routes.add(router, "GET " + OpenApiDocument.PATH).handler(new OpenApiDocument(HttpApiServer.class));
        Routes.refuseOthers(router, OpenApiDocument.PATH + " lists all paths");
        ProblemHandler.install(router, ErrorReplies::forClient);
    }

    public Future<HttpServer> listen(String pod, int port, Certificates certificates, Draining draining) {
        var options = new HttpServerOptions().setHandle100ContinueAutomatically(true)
                .setIdleTimeout((int) Deadline.MAX_TIMEOUT.plusMinutes(1).toSeconds());
        var server = draining.serve(vertx.createHttpServer(certificates.shownOn(options)), this::handle);
        return Servers.listen(server, ServerAddress.of(pod), port, "the API");
    }

    private void handle(HttpServerRequest request) {
        if (String.valueOf(request.getHeader(HttpReply.CONTENT_TYPE)).startsWith("application/grpc")) {
            grpc.handle(request);
        } else {
            router.handle(request);
        }
    }

    private void refuseAgents(RoutingContext routing) {
        if (token.caller(routing) instanceof Caller.Agent) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "agents use models and hand in samples; only people may do this");
        }
        routing.next();
    }

    /** Completes when the work has ended, which may be after its deadline and so after the response. */
    private Future<?> answer(Endpoint endpoint, RoutingContext routing, Buffer body) {
        var known = new TreeSet<>(endpoint.parameters());
        known.add("timeout");
        var query = new QueryParameters(QueryParameters.of(routing), known);
        var timeout = Objects.requireNonNullElse(query.duration("timeout", Deadline.MAX_TIMEOUT), Deadline.USUAL);
        query.finish();
        var deadline = new Deadline(timeout);
        routing.addEndHandler(_ -> {
            if (!routing.response().ended()) {
                deadline.cancel();
            }
        });
        var asked = new Endpoint.Request(
                Stream.of("name", "version").map(routing::pathParam).filter(Objects::nonNull).toList(), query,
                routing.request().headers(), body,
                endpoint.access() == Endpoint.Access.NONE ? null : Calls.agent(token.caller(routing)), deadline);
        var work = body.length() <= SHORT_BODY
                ? Future.succeededFuture(asked).compose(endpoint.answer())
                : workers.submit(() -> endpoint.answer().apply(asked)).compose(reply -> reply);
        HttpReply.send(routing, calls.within(deadline, work));
        return work.otherwiseEmpty();
    }

}
