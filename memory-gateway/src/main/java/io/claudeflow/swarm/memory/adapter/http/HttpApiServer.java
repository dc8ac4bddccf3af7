package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BearerToken;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.OpenApiDocument;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.ProblemMapper.Kind;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.memory.access.RequestRates;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.store.ChangeFeed;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.store.SemanticSearch;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves the shared memory over HTTP. Every request needs a bearer token, except for the API's description. Used on the Vert.x context that
 * starts it.
 */
public final class HttpApiServer {
    static final String DESCRIPTION = "/v1/openapi.yaml";

    private static final int IDLE_SECONDS = 60;
    private static final int DEFECT = 500;
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the memory gateway", Map.of(
            MemoryCodes.INVALID_KEY, new Kind(400),
            MemoryCodes.NOT_SHARED, new Kind(403),
            MemoryCodes.MANAGED_BY_RESOURCE, new Kind(409),
            MemoryCodes.UNREADABLE, new Kind(409),
            MemoryCodes.PRECONDITION_FAILED, new Kind(412),
            MemoryCodes.TOO_MANY_REQUESTS, new Kind(429),
            MemoryCodes.NOT_SUPPORTED, new Kind(501),
            MemoryCodes.FULL, new Kind(507),
            // The status that RFC 4331 defines.
            MemoryCodes.QUOTA_EXCEEDED, new Kind(507)));
    private static final Span UNTRACED = new Tracer.Silent(TraceContext.unsampled());

    private final Vertx vertx;
    private final CallerAuthenticator callers;
    private final RequestRates rates;
    private final RequestMetrics meters;
    private final Tracer tracer;
    private final Memory memory;
    private final SemanticSearch search;
    private final InstantSource clock;
    private final ValueReader values;
    private final Requests untraced;
    private final Watches watches;
    private final Buffer description = OpenApiDocument.beside(HttpApiServer.class).body();
    private @Nullable HttpServer server;

    public HttpApiServer(Vertx vertx, Memory memory, SemanticSearch search, ChangeFeed feed,
            CallerAuthenticator callers, RequestRates rates,
            RequestMetrics meters,
            Tracer tracer, InstantSource clock) {
        this.vertx = vertx;
        this.callers = callers;
        this.rates = rates;
        this.meters = meters;
        this.tracer = tracer;
        this.memory = memory;
        this.search = search;
        this.clock = clock;
        this.values = new ValueReader(vertx);
        this.untraced = requests(memory);
        this.watches = new Watches(vertx, memory, feed, meters, clock);
    }

    private record Requests(EntryRequests entries, NamespaceRequests namespaces) {}

    private Requests requests(Memory of) {
        return new Requests(new EntryRequests(of, clock, values), new NamespaceRequests(of, search, values));
    }

    /**
     * Starts to listen; fails with Unavailable if that is not possible.
     *
     * @param pod          the pod's address
     * @param certificates the pod's certificates
     */
    public Future<Void> start(String pod, int port, Certificates certificates) {
        var host = ServerAddress.of(pod);
        var options = new HttpServerOptions().setHost(host)
                .setPort(port)
                .setAlpnVersions(List.of(HttpVersion.HTTP_1_1))
                .setHandle100ContinueAutomatically(true)
                .setIdleTimeout(IDLE_SECONDS)
                .setIdleTimeoutUnit(TimeUnit.SECONDS);
        return vertx.createHttpServer(certificates.shownOn(options))
                .requestHandler(this::handle)
                .invalidRequestHandler(HttpApiServer::refuse)
                .listen()
                .onSuccess(listening -> server = listening)
                .<Void>mapEmpty()
                .recover(cause -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                        "cannot listen on " + host + ":" + port + ": " + cause.getMessage(), cause)));
    }

    public Future<Void> stop() {
        return server == null ? Future.succeededFuture() : server.close();
    }

    private void handle(HttpServerRequest request) {
        long begin = System.nanoTime();
        var operation = Operation.OTHER;
        var began = UNTRACED;
        Future<Void> answered;
        try {
            operation = Operation.of(request);
            began = span(operation, request);
            answered = answer(operation, request, String.valueOf(request.path()), began);
        } catch (RuntimeException e) {
            answered = Future.failedFuture(e);
        }
        var asked = operation;
        var span = began;
        // After the headers no error can be sent: the client has disconnected during the response.
        answered.recover(cause -> request.response().headWritten()
                ? Future.succeededFuture()
                : refuse(request.response(), cause))
                .onComplete(_ -> {
                    int status = request.response().getStatusCode();
                    meters.answered(asked, status, Duration.ofNanos(System.nanoTime() - begin));
                    if (status < DEFECT) {
                        span.end();
                    } else {
                        span.fail("status " + status);
                    }
                });
    }

    /** Records spans only for requests that are part of a trace, because there are too many others. */
    private Span span(Operation operation, HttpServerRequest request) {
        var parent = request.getHeader(TraceContext.HEADER);
        return parent == null
                ? UNTRACED
                : tracer.start("memory " + operation.word(), TraceContext.parse(parent),
                        Map.of("url.path", String.valueOf(request.path())));
    }

    /** Handlers that record their store calls as spans within the request's span. */
    private Requests traced(Span request) {
        return requests(memory.heardBy(what -> {
            var span = tracer.start("store " + what, request.context(), Map.of());
            return answer -> {
                if (answer.succeeded()) {
                    span.end();
                } else {
                    span.fail(String.valueOf(answer.cause().getMessage()));
                }
            };
        }));
    }

    private Future<Void> answer(Operation operation, HttpServerRequest request, String path, Span span) {
        if (path.equals(DESCRIPTION)) {
            return request.response().putHeader(EntryHeaders.CONTENT_TYPE, "application/yaml").end(description);
        }
        var token = BearerToken.require(request);
        var caller = callers.of(token);
        rates.take(caller);
        var requests = span == UNTRACED ? untraced : traced(span);
        var entries = requests.entries();
        var namespaces = requests.namespaces();
        return switch (operation) {
            case GET -> entries.read(request, caller, EntryPath.of(path), true);
            case HEAD -> entries.read(request, caller, EntryPath.of(path), false);
            case PUT -> entries.write(request, caller, EntryPath.of(path), body -> {
                var value = EntryHeaders.value(request.headers(), body);
                return _ -> value;
            });
            case PATCH -> entries.write(request, caller, EntryPath.of(path), Edits::merge);
            case APPEND -> entries.write(request, caller, EntryPath.of(path),
                    body -> Edits.append(EntryHeaders.value(request.headers(), body)));
            case INCREMENT -> entries.increment(request, caller, EntryPath.of(path));
            case DELETE -> entries.delete(request, caller, EntryPath.of(path));
            case LIST -> namespaces.list(request, caller, EntryPath.namespace(path));
            case BATCH -> namespaces.batch(request, caller, EntryPath.namespace(path));
            case WATCH -> watches.watch(request, caller, EntryPath.namespace(path), () -> callers.of(token));
            case OTHER -> throw unknown(request, path);
        };
    }

    private static SwarmException unknown(HttpServerRequest request, String path) {
        if (request.method().equals(HttpMethod.POST) && EntryPath.isEntry(path)) {
            var _ = EntryPath.of(path);
            return new SwarmException(ErrorCode.INVALID, "op: has to be increment or append");
        }
        boolean entry = EntryPath.isEntry(path);
        // Throws NotFound for a path that no method serves.
        var _ = entry ? EntryPath.of(path) : EntryPath.namespace(path);
        var methods = entry ? EntryRequests.METHODS : NamespaceRequests.METHODS;
        request.response().putHeader("Allow", methods);
        return new SwarmException(ErrorCode.METHOD_NOT_ALLOWED,
                request.method() + " does not go with " + path + "; known are " + methods);
    }

    /** Refuses a request that is not valid HTTP or has a line that is too long. */
    private static void refuse(HttpServerRequest request) {
        var reason = "the request cannot be read: " + request.decoderResult().cause().getMessage();
        refuse(request.response().putHeader("Connection", "close"), new SwarmException(ErrorCode.INVALID, reason))
                .onComplete(_ -> request.connection().close().onFailure(_ -> {}));
    }

    private static Future<Void> refuse(HttpServerResponse response, Throwable cause) {
        var problem = HttpReply.problem(PROBLEMS.of(cause).untitled());
        response.setStatusCode(problem.status());
        problem.headers().forEach(response::putHeader);
        if (problem.status() == 408) {
            response.putHeader("Connection", "close");
        } else if (problem.status() == 429) {
            response.putHeader(HttpReply.RETRY_AFTER, "1");
        }
        return response.end(problem.body());
    }
}
