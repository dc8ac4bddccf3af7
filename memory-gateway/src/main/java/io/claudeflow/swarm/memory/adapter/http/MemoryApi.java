package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BearerToken;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.OpenApiDocument;
import io.claudeflow.swarm.kit.http.ProblemHandler;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.ProblemMapper.Kind;
import io.claudeflow.swarm.kit.http.Routes;
import io.claudeflow.swarm.kit.http.TokenHandler;
import io.claudeflow.swarm.kit.http.TracingHandler;
import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.memory.access.AccessRules;
import io.claudeflow.swarm.memory.access.RequestRates;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.knowledge.Findings;
import io.claudeflow.swarm.memory.store.ChangeFeed;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.store.SemanticSearch;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.claudeflow.swarm.mesh.memory.StoredReading;
import io.claudeflow.swarm.mesh.memory.StoredRecognition;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.token.Caller;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The routes of the shared memory. Every request needs a bearer token, except for the API's description. The router runs on any event loop;
 * only the work with the memory is handed to the context on which this object is created.
 */
public final class MemoryApi {
    private static final String OPERATION = "swarm.operation";
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the memory gateway", Map.of(
            MemoryCodes.INVALID_KEY, new Kind(400),
            MemoryCodes.NOT_SHARED, new Kind(403),
            MemoryCodes.MANAGED_BY_RESOURCE, new Kind(409),
            MemoryCodes.UNREADABLE, new Kind(409),
            MemoryCodes.PRECONDITION_FAILED, new Kind(412),
            MemoryCodes.TOO_MANY_REQUESTS, new Kind(429),
            MemoryCodes.NOT_SUPPORTED, new Kind(501),
            MemoryCodes.FULL, new Kind(507),
            MemoryCodes.DISK_FULL, new Kind(507),
            // The status that RFC 4331 defines.
            MemoryCodes.QUOTA_EXCEEDED, new Kind(507)));

    private final CallerAuthenticator callers;
    private final RequestMetrics meters;
    private final Tracer tracer;
    private final Memory memory;
    private final SemanticSearch search;
    private final TaskDataRequests taskData;
    private final InstantSource clock;
    private final StoreContext store;
    private final Supplier<Future<Predicate<EntryId>>> checks;
    private final ValueReader values;
    private final Requests untraced;
    private final Watches watches;
    private final TokenHandler<Caller> token;
    private final Router router;

    public MemoryApi(Vertx vertx, Memory memory, SemanticSearch search, KnowledgeRequests knowledge,
            ArtifactRequests artifacts, TaskDataRequests taskData, ChangeFeed feed,
            CallerAuthenticator callers,
            RequestRates rates, RequestMetrics meters, Tracer tracer, InstantSource clock) {
        this.callers = callers;
        this.meters = meters;
        this.tracer = tracer;
        this.memory = memory;
        this.search = search;
        this.taskData = taskData;
        this.clock = clock;
        store = new StoreContext(vertx.getOrCreateContext());
        values = new ValueReader(vertx, store);
        checks = store.shared(memory::unreported);
        untraced = requests(memory);
        watches = new Watches(vertx, store, memory, feed, meters, clock);
        token = TokenHandler.of(text -> {
            var caller = callers.of(text);
            rates.take(caller);
            return caller;
        });

        router = Router.router(vertx);
        serve(entry(HttpMethod.GET), _ -> Operation.GET);
        serve(entry(HttpMethod.PUT), _ -> Operation.PUT);
        serve(entry(HttpMethod.POST), Operation::posted);
        serve(entry(HttpMethod.PATCH), _ -> Operation.PATCH);
        serve(entry(HttpMethod.DELETE), _ -> Operation.DELETE);
        serve(entry(HttpMethod.HEAD), _ -> Operation.HEAD);
        serve(route(HttpMethod.GET, EntryPath.NAMESPACE_PATTERN, "/v1/memory/{namespace}"), Operation::onNamespace);
        knowledge.endpoints().forEach((name, endpoint) -> serve(name, Operation.KNOWLEDGE, endpoint));
        artifacts.endpoints().forEach((name, endpoint) -> serve(name, Operation.ARTIFACT, endpoint));
        serve("GET /v1/namespaces", Operation.LIST,
                (routing, caller, _) -> memory.namespaces(caller, routing.request().getParam("after", ""))
                        .map(names -> HttpReply.json(200, Map.of("namespaces", names))));
        serve(TaskDataRequests.PUT_LOG, Operation.LOG,
                (routing, caller, body) -> taskData.putLog(routing.pathParams(), caller, body.getBytes()));
        serve(TaskDataRequests.PUT_TEXT, Operation.TEXT,
                (routing, caller, body) -> taskData.putText(routing.pathParams(), caller, body.getBytes()));
        serve(TaskDataRequests.PUT_RECOGNITION, Operation.TEXT,
                (routing, caller, body) -> taskData.putRecognition(routing.pathParams(), caller, body.getBytes()));
        serve(TaskDataRequests.GET_RECOGNITION, Operation.TEXT,
                (routing, caller, _) -> taskData.findRecognition(routing.pathParams(), caller)
                        .map(TaskDataRequests::reply));
        serve(TaskDataRequests.PUT_READING, Operation.TEXT,
                (routing, caller, body) -> taskData.putReading(routing.pathParams(), caller, body.getBytes()));
        serve(TaskDataRequests.GET_READING, Operation.TEXT, (routing, caller,
                _) -> taskData.findReading(routing.pathParams(), caller).map(TaskDataRequests::reply));
        var batches = new AgentBatches(memory, taskData, meters);
        serve(AgentBatches.ROUTE, Operation.BATCH, (_, caller, body) -> batches.answer(caller, body));
        router.route(OpenApiDocument.PATH).useNormalizedPath(false).handler(new OpenApiDocument(MemoryApi.class));
        serve(router.route(), _ -> Operation.OTHER);
        ProblemHandler.install(router, (_, cause) -> problem(cause));
    }

    Router router() {
        return router;
    }

    private Route entry(HttpMethod method) {
        return route(method, EntryPath.ENTRY_PATTERN, "/v1/memory/{namespace}/{key}");
    }

    private Route route(HttpMethod method, String pattern, String path) {
        return router.routeWithRegex(method, pattern).useNormalizedPath(false).setName(method + " " + path);
    }

    private void serve(Route route, Function<HttpServerRequest, Operation> operation) {
        route.handler(routing -> measure(routing, operation))
                .handler(new TracingHandler(tracer, routing -> "memory " + operation(routing).word()))
                .handler(token)
                .handler(routing -> answer(routing).onFailure(routing::fail));
    }

    private void serve(String name, Operation operation, Endpoint endpoint) {
        Routes.add(router, name)
                .handler(routing -> measure(routing, _ -> operation))
                .handler(new TracingHandler(tracer, _ -> "memory " + name))
                .handler(token)
                .handler(routing -> HttpReply.send(routing,
                        values.read(routing.request(), body -> endpoint.answer(routing, token.caller(routing), body))));
    }

    private void measure(RoutingContext routing, Function<HttpServerRequest, Operation> operation) {
        long begin = System.nanoTime();
        routing.addEndHandler(_ -> {
            // An agent's batch counts by its requests, unless it is refused as a whole.
            if (Routes.status(routing) != 200 || !TaskData.BATCH_PATH.equals(routing.request().path())) {
                meters.answered(operation(routing), Routes.status(routing),
                        Duration.ofNanos(System.nanoTime() - begin));
            }
        });
        routing.put(OPERATION, operation.apply(routing.request())).next();
    }

    private static Operation operation(RoutingContext routing) {
        return routing.get(OPERATION, Operation.OTHER);
    }

    private record Requests(EntryRequests entries, NamespaceRequests namespaces) {}

    private Requests requests(Memory of) {
        return new Requests(new EntryRequests(of, clock, values, store, checks),
                new NamespaceRequests(of, search, values));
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

    /** Requests with a body move to the memory's event loop when that has been read. */
    private Future<Void> answer(RoutingContext routing) {
        var request = routing.request();
        var path = String.valueOf(request.path());
        var caller = token.caller(routing);
        var span = TracingHandler.span(routing);
        var requests = span == null ? untraced : traced(span);
        var entries = requests.entries();
        var namespaces = requests.namespaces();
        if (operation(routing) != Operation.OTHER) {
            AccessRules.requireAccess(caller, EntryPath.namespace(path));
        }
        if (operation(routing).writes()) {
            var namespace = EntryPath.namespace(path);
            Findings.refuseWrite(namespace);
            TaskDataRequests.refuseWrite(caller, namespace);
        }
        return switch (operation(routing)) {
            case GET -> get(entries, request, caller, EntryPath.of(path));
            case HEAD -> entries.read(request, caller, EntryPath.of(path), false).mapEmpty();
            case PUT -> put(entries, request, caller, EntryPath.of(path));
            case PATCH -> entries.write(request, caller, EntryPath.of(path), Edits::merge);
            case APPEND -> entries.write(request, caller, EntryPath.of(path),
                    body -> Edits.append(EntryHeaders.value(request.headers(), body)));
            case INCREMENT -> entries.increment(request, caller, EntryPath.of(path));
            case DELETE -> store.call(() -> entries.delete(request, caller, EntryPath.of(path)));
            case LIST -> store.call(() -> namespaces.list(request, caller, EntryPath.namespace(path)));
            case BATCH -> namespaces.batch(request, caller, EntryPath.namespace(path));
            case WATCH -> watch(routing, caller, EntryPath.namespace(path));
            case KNOWLEDGE, ARTIFACT, LOG, TEXT, OTHER -> throw unknown(request, path);
        };
    }

    private Future<Void> get(EntryRequests entries, HttpServerRequest request, Caller caller, EntryId id) {
        return entries.read(request, caller, id, true).map(stored -> {
            if (TaskDataRequests.isReuse(caller, id)) {
                store.run(() -> taskData.used(caller, id, stored));
            }
            return null;
        });
    }

    private Future<Void> put(EntryRequests entries, HttpServerRequest request, Caller caller, EntryId id) {
        var headers = request.headers();
        var taskUid = TaskDataRequests.taskUid(headers);
        if (taskUid != null) {
            return values.read(request, body -> taskData.putResult(caller, taskUid, id, headers, body.getBytes()))
                    .compose(written -> EntryRequests.answer(request, written).end());
        }
        return entries.write(request, caller, id, body -> {
            var value = EntryHeaders.value(headers, body);
            return _ -> value;
        });
    }

    private Future<Void> watch(RoutingContext routing, Caller caller, String namespace) {
        Future<Void> disconnected = Future.future(ended -> routing.addEndHandler(ended::handle));
        var text = BearerToken.require(routing.request().headers());
        return store
                .call(() -> watches.watch(routing.request(), disconnected, caller, namespace, () -> callers.of(text)));
    }

    private static SwarmException unknown(HttpServerRequest request, String path) {
        if (path.startsWith(KnowledgeRequests.PATH) || path.startsWith(StoredArchive.PATH)
                || path.startsWith(StoredLog.PATH) || path.startsWith(StoredText.PATH)
                || path.startsWith(StoredRecognition.PATH) || path.startsWith(StoredReading.PATH)) {
            return new SwarmException(ErrorCode.NOT_FOUND,
                    "nothing takes " + request.method() + " at " + path + "; GET " + OpenApiDocument.PATH
                            + " lists all paths");
        }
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

    static HttpReply problem(Throwable cause) {
        var problem = HttpReply.problem(PROBLEMS.of(cause).untitled());
        return switch (problem.status()) {
            case 408 -> problem.with("Connection", "close");
            case 429 -> problem.with(HttpReply.RETRY_AFTER, "1");
            default -> problem;
        };
    }
}
