package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.jobs.original.ItemDocuments;
import io.claudeflow.swarm.jobs.original.ReturnedDocuments;
import io.claudeflow.swarm.jobs.saved.SavedTables;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemHandler;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.Routes;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Serves the console on loopback. It has no rights of its own: all requests to the swarm use the kubeconfig of whoever has started it. */
final class ConsoleServer {

    private static final Map<String, String> HEADERS = Map.of("Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:; connect-src 'self'; base-uri 'none'; "
                    + "form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types lit-html",
            "X-Content-Type-Options", "nosniff", "Referrer-Policy", "no-referrer");
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the console", Map.of());
    private static final int MAX_BODY_BYTES = 2 << 20;

    private final Loopback loopback = new Loopback();
    private final ConsoleSwarm own;
    private final SwarmConnection swarm;
    private final SavedTables saved;
    private final Consumer<String> links;
    private final Sessions sessions = new Sessions();

    private volatile String url = "";

    /** @param links gets the link for the next browser each time that one has been used */
    ConsoleServer(ConsoleSwarm own, SavedTables saved, Consumer<String> links) {
        this.saved = saved;
        this.own = own;
        this.swarm = own.connection();
        this.links = links;
    }

    /**
     * Completes with the link for the first browser.
     *
     * @param wanted 0: any free port
     */
    public Future<String> listen(int wanted) {
        return loopback.listen(router(), wanted, "the console").map(address -> {
            url = address;
            return link();
        });
    }

    /** The code is in the fragment, which browsers do not send to servers and previews of links do not use up. */
    private String link() {
        return url + "/#code=" + sessions.code();
    }

    private Router router() {
        var router = Router.router(loopback.vertx());
        var bodies = new BodyReader(loopback.vertx(), 4L * MAX_BODY_BYTES, Duration.ofSeconds(30));
        Handler<RoutingContext> signedIn = routing -> {
            sessions.check(routing.request().getHeader("Authorization"));
            routing.next();
        };
        var tables = new LoadedTables(swarm, saved);
        var savedTables = new SavedTableEndpoints(saved);
        var documents = new DocumentEndpoints(tables, new ItemDocuments(swarm, ReturnedDocuments.of(own.caller())));
        router.route().handler(ConsoleServer::guard);
        Routes.add(router, "POST /api/session").handler(json(bodies, this::signIn));
        Routes.add(router, "GET /api/changes")
                .handler(signedIn)
                .handler(routing -> new ChangeStream(swarm, routing.response()).start());
        Stream.of(new TaskEndpoints(swarm).all(), new TableEndpoints(swarm, tables).all(),
                new SwarmEndpoints(swarm).all(),
                new ModelEndpoints(own).all(), savedTables.all(), documents.all(),
                new PatchEndpoints(swarm).all(), new JobEndpoints(swarm, tables).all(),
                new ReviewEndpoints(swarm, tables).all())
                .forEach(endpoints -> endpoints.forEach(
                        (name, endpoint) -> Routes.add(router, name)
                                .handler(signedIn)
                                .handler(json(bodies, endpoint))));
        Stream.of(savedTables.uploads(), documents.uploads())
                .forEach(uploads -> uploads.forEach(
                        (name, upload) -> Routes.add(router, name).handler(signedIn).handler(streamed(upload))));
        router.get("/").handler(routing -> send(routing, () -> PageFiles.own("index.html")));
        router.get("/:file").handler(routing -> send(routing, () -> PageFiles.own(file(routing))));
        router.get("/lib/:file").handler(routing -> send(routing, () -> PageFiles.library(file(routing))));
        ProblemHandler.install(router, (_, cause) -> HttpReply.problem(PROBLEMS.of(cause)));
        return router;
    }

    private static String file(RoutingContext routing) {
        return String.valueOf(routing.pathParam("file"));
    }

    private static void guard(RoutingContext routing) {
        HEADERS.forEach(routing.response()::putHeader);
        Loopback.guard(routing);
    }

    private Object signIn(Call call) {
        var token = sessions.open(call.body().path("code").asText());
        links.accept(link());
        return Map.of("token", token);
    }

    private Handler<RoutingContext> json(BodyReader bodies, Call.Endpoint endpoint) {
        return bodies.handler(MAX_BODY_BYTES, (routing, body) -> {
            var parameters = parameters(routing);
            return loopback.blocking(routing, () -> {
                var answer = endpoint.answer(new Call(parameters, read(body)));
                return answer instanceof HttpReply reply ? reply : HttpReply.json(200, answer);
            })
                    .onSuccess(reply -> reply.send(routing.request()));
        });
    }

    private Handler<RoutingContext> streamed(Call.Upload upload) {
        return routing -> {
            var call = new Call(parameters(routing), MissingNode.getInstance());
            var bytes = new RequestBytes(routing.request());
            HttpReply.send(routing, loopback.blocking(routing, () -> HttpReply.json(200, upload.answer(call, bytes)))
                    // The rest of a refused file is discarded, because a browser that still writes does not see the answer.
                    .andThen(_ -> routing.request().handler(null).resume()));
        };
    }

    private static Map<String, String> parameters(RoutingContext routing) {
        var parameters = new HashMap<String, String>();
        routing.queryParams().forEach(parameters::put);
        parameters.putAll(routing.pathParams());
        return parameters;
    }

    private static JsonNode read(Buffer body) {
        try {
            return Json.read(body.getBytes());
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "the body is not JSON", e);
        }
    }

    private void send(RoutingContext routing, Callable<HttpReply> reply) {
        HttpReply.send(routing, loopback.blocking(routing, reply));
    }

}
