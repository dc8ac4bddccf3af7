package io.claudeflow.swarm.agent.adapter.http;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.script.RunTokenRegistry;
import io.claudeflow.swarm.agent.script.ScriptCalls;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.ProblemHandler;
import io.claudeflow.swarm.kit.http.Routes;
import io.claudeflow.swarm.kit.http.Servers;
import io.claudeflow.swarm.kit.http.TokenHandler;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.function.BiFunction;

/**
 * The HTTP API for scripts: progress, checkpoints, tasks, messages, votes and findings, below {@code /v1}. It listens on 127.0.0.1, on a port that
 * the system chooses. Each request has the bearer token of a run, and acts for that run.
 *
 * <p>Responses are JSON, or text for clients that accept {@code text/plain}; the data of a checkpoint are bytes. Errors are problem+json
 * (RFC 9457), or their message for {@code text/plain}. A response may take as long as the hive-mind is unavailable, so connections have no
 * idle timeout; they are local, and end with their script.
 */
public final class ScriptApiServer {
    private static final String HOST = "127.0.0.1";
    private static final int TASK_BYTES = 1 << 20;
    private static final int PROGRESS_BYTES = 64 << 10;
    private static final int PROGRESS_MESSAGE_CHARS = 1_024;
    /** Leaves room for escaped characters in the text of a message. */
    private static final int MESSAGE_BYTES = 512 << 10;
    private static final long ALL_BYTES = Long.MAX_VALUE;
    /** Limit for receiving a request body. It is long because a script may write the body while it still computes it. */
    private static final Duration BODY_TIMEOUT = Duration.ofDays(1);

    private final Vertx vertx;
    private final TokenHandler<ScriptCalls> runs;
    private final BodyReader bodies;
    private final Router router;
    private final Handler<HttpServerRequest> gateway;
    private int port;

    /** @param gateway serves the paths below {@link GatewayProtocol#PREFIX} */
    public ScriptApiServer(Vertx vertx, RunTokenRegistry runTokens, Handler<HttpServerRequest> gateway) {
        this.gateway = gateway;
        this.vertx = vertx;
        runs = TokenHandler.ofOwnTokens(token -> runTokens.find(token)
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAUTHENTICATED,
                        "Authorization: no run of this agent has that token; "
                                + "$SWARM_AGENT_TOKEN is of use while its own script runs")));
        bodies = new BodyReader(vertx, ALL_BYTES, BODY_TIMEOUT);
        router = Router.router(vertx);
        post("/v1/progress", "progress", PROGRESS_BYTES, ScriptApiServer::progress);
        post("/v1/checkpoint", "checkpoint", CheckpointData.MAX_BYTES, ScriptApiServer::checkpoint);
        get("/v1/checkpoint", (_, run) -> lastCheckpoint(run));
        post("/v1/tasks", "task", TASK_BYTES, ScriptApiServer::submit);
        post("/v1/messages", "message", MESSAGE_BYTES, ScriptApiServer::say);
        get("/v1/messages", ScriptApiServer::receive);
        post("/v1/answers", "answer", MESSAGE_BYTES, ScriptApiServer::answer);
        post("/v1/votes", "vote", MESSAGE_BYTES, ScriptApiServer::vote);
        post("/v1/findings", "finding", MESSAGE_BYTES, KnowledgeCalls::learn);
        post("/v1/recall", "query", MESSAGE_BYTES, KnowledgeCalls::recall);
        post("/v1/reviews", "review", MESSAGE_BYTES, KnowledgeCalls::review);
        get("/v1/step", (_, run) -> Future.succeededFuture(ScriptApiReply.facts(run.facts())));
        Routes.refuseOthers(router);
        ProblemHandler.install(router, (request, cause) -> ScriptApiReply.problem(cause).acceptedBy(request));
    }

    private void get(String path, BiFunction<HttpServerRequest, ScriptCalls, Future<ScriptApiReply>> call) {
        Routes.add(router, "GET " + path)
                .handler(runs)
                .handler(routing -> HttpReply.send(routing, call.apply(routing.request(), runs.caller(routing))
                        .map(reply -> reply.acceptedBy(routing.request()))));
    }

    /** @param what names the body in the error for one that is too long */
    private void post(String path, String what, int most,
            BiFunction<Buffer, ScriptCalls, Future<ScriptApiReply>> call) {
        Routes.add(router, "POST " + path)
                .handler(runs)
                .handler(bodies.handler(most, (length, _) -> what + ": has " + length + " bytes, allowed are " + most,
                        (routing, body) -> call.apply(body, runs.caller(routing))
                                .onSuccess(reply -> reply.acceptedBy(routing.request()).send(routing.request()))));
    }

    public Future<HttpServer> listen() {
        var server = vertx.createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false));
        return Servers.listen(server.requestHandler(
                request -> (String.valueOf(request.path()).startsWith(GatewayProtocol.PREFIX + "/") ? gateway : router)
                        .handle(request)),
                HOST, 0, "scripts")
                .onSuccess(_ -> port = server.actualPort());
    }

    /** The base URL, after the start. */
    public String url() {
        return "http://" + HOST + ":" + port;
    }

    private static Future<ScriptApiReply> progress(Buffer body, ScriptCalls run) {
        var fields = JsonFields.lenient(body);
        var percent = fields.number("percent", 0, 100);
        var message = fields.textOrEmpty("message");
        fields.finish();
        if (percent == null) {
            throw new UnreadableRequestException("percent", "is missing; allowed are 0 to 100");
        }
        run.progress(percent, message.substring(0, Math.min(PROGRESS_MESSAGE_CHARS, message.length())));
        return Future.succeededFuture(ScriptApiReply.nothing());
    }

    private static Future<ScriptApiReply> checkpoint(Buffer body, ScriptCalls run) {
        return run.checkpoint(CheckpointData.of(body.getBytes())).map(number -> ScriptApiReply.value("number", number));
    }

    private static Future<ScriptApiReply> lastCheckpoint(ScriptCalls run) {
        var data = run.lastCheckpoint()
                .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, "there is no checkpoint to resume from"));
        return Future.succeededFuture(ScriptApiReply.bytes(data.bytes()));
    }

    private static Future<ScriptApiReply> say(Buffer body, ScriptCalls run) {
        var said = MessageBody.parse(body);
        var patience = said.patience();
        return patience == null
                ? run.say(said.outgoing()).map(agents -> ScriptApiReply.value("agents", agents))
                : run.ask(said.outgoing(), patience).map(incoming -> ScriptApiReply.incoming(incoming, false));
    }

    /**
     * Parameters {@code ?topic=build&wait=30s}, both optional. With {@code sender=true} a text/plain response begins with the sender's
     * name.
     */
    private static Future<ScriptApiReply> receive(HttpServerRequest request, ScriptCalls run) {
        var topic = request.getParam("topic", "");
        var wait = MessageBody.duration("wait", request.getParam("wait"));
        return run.receive(topic, wait, () -> request.response().closed())
                .map(incoming -> ScriptApiReply.incoming(incoming, "true".equals(request.getParam("sender"))));
    }

    private static Future<ScriptApiReply> answer(Buffer body, ScriptCalls run) {
        var fields = JsonFields.lenient(body);
        var text = fields.textOrEmpty("text");
        fields.finish();
        return run.answer(text).map(_ -> ScriptApiReply.nothing());
    }

    private static Future<ScriptApiReply> vote(Buffer body, ScriptCalls run) {
        var fields = JsonFields.lenient(body);
        var decision = fields.textOrEmpty("decision");
        var choice = fields.textOrEmpty("choice");
        var reason = fields.textOrEmpty("reason");
        fields.finish();
        return run.vote(decision, choice, reason).map(index -> ScriptApiReply.value("index", index));
    }

    private static Future<ScriptApiReply> submit(Buffer body, ScriptCalls run) {
        return run.submit(TaskBody.parse(body)).map(uid -> ScriptApiReply.value("taskUid", uid));
    }
}
