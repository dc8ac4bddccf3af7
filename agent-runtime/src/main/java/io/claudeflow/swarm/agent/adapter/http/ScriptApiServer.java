package io.claudeflow.swarm.agent.adapter.http;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.script.RunTokenRegistry;
import io.claudeflow.swarm.agent.script.ScriptCalls;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BearerToken;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.Router;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API for scripts: progress, checkpoints, tasks, messages and votes, below {@code /v1}. It listens on 127.0.0.1, on a port that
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
    /** Leaves room for escaped characters in the text of a message. */
    private static final int MESSAGE_BYTES = 512 << 10;
    private static final long ALL_BYTES = Long.MAX_VALUE;
    /** Limit for receiving a request body. It is long because a script may write the body while it still computes it. */
    private static final Duration PATIENCE = Duration.ofDays(1);

    private final Vertx vertx;
    private final RunTokenRegistry runTokens;
    private final BodyReader bodies;
    private final Router<Call> router = new Router<>(Map.of(
            "POST /v1/progress", this::progress,
            "POST /v1/checkpoint", this::checkpoint,
            "GET /v1/checkpoint", ScriptApiServer::lastCheckpoint,
            "POST /v1/tasks", this::submit,
            "POST /v1/messages", this::say,
            "GET /v1/messages", ScriptApiServer::receive,
            "POST /v1/answers", this::answer,
            "POST /v1/votes", this::vote,
            "GET /v1/step", (_, run) -> Future.succeededFuture(ScriptApiReply.facts(run.facts()))));
    private @Nullable HttpServer server;

    /** Handles a request for a run. Fails with a SwarmException. */
    private interface Call {
        Future<ScriptApiReply> of(HttpServerRequest request, ScriptCalls run);
    }

    public ScriptApiServer(Vertx vertx, RunTokenRegistry runTokens) {
        this.vertx = vertx;
        this.runTokens = runTokens;
        bodies = new BodyReader(vertx, ALL_BYTES, PATIENCE);
    }

    public Future<Void> start() {
        var options = new HttpServerOptions().setHost(HOST).setPort(0).setHttp2ClearTextEnabled(false);
        return vertx.createHttpServer(options).requestHandler(this::handle).listen().map(listening -> {
            server = listening;
            return (Void) null;
        })
                .recover(cause -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                        "cannot listen for scripts on " + HOST + ": " + cause.getMessage(), cause)));
    }

    public Future<Void> stop() {
        return server == null ? Future.succeededFuture() : server.close();
    }

    /** The base URL, after the start. */
    public String url() {
        return "http://" + HOST + ":" + (server == null ? 0 : server.actualPort());
    }

    private void handle(HttpServerRequest request) {
        answer(request).onComplete(answer -> {
            if (answer.succeeded()) {
                answer.result().send(request);
            } else {
                ScriptApiReply.problem(answer.cause()).send(request);
            }
        });
    }

    private Future<ScriptApiReply> answer(HttpServerRequest request) {
        try {
            var call = router.match(request).endpoint();
            var run = runTokens.find(Objects.requireNonNullElse(BearerToken.of(request), ""));
            if (run.isEmpty()) {
                request.response().putHeader("WWW-Authenticate", "Bearer");
                return refused(ErrorCode.UNAUTHENTICATED, "Authorization: no run of this agent has that token; "
                        + "$SWARM_AGENT_TOKEN is of use while its own script runs");
            }
            return call.of(request, run.get());
        } catch (SwarmException | UnreadableRequestException e) {
            return Future.failedFuture(e);
        }
    }

    private Future<Buffer> body(HttpServerRequest request, int most, String what) {
        return bodies
                .read(request, most, (length, _) -> what + ": has " + length + " bytes, allowed are " + most)
                .onSuccess(bodies::release);
    }

    private static Future<ScriptApiReply> refused(ErrorCode code, String sentence) {
        return Future.failedFuture(new SwarmException(code, sentence));
    }

    private Future<ScriptApiReply> progress(HttpServerRequest request, ScriptCalls run) {
        return body(request, PROGRESS_BYTES, "progress").map(body -> {
            var report = ProgressBody.parse(body);
            run.progress(report.percent(), report.message());
            return ScriptApiReply.nothing();
        });
    }

    private Future<ScriptApiReply> checkpoint(HttpServerRequest request, ScriptCalls run) {
        return body(request, CheckpointData.MAX_BYTES, "checkpoint")
                .compose(body -> run.checkpoint(CheckpointData.of(body.getBytes())))
                .map(number -> ScriptApiReply.value("number", number));
    }

    private static Future<ScriptApiReply> lastCheckpoint(HttpServerRequest request, ScriptCalls run) {
        return run.lastCheckpoint()
                .map(data -> Future.succeededFuture(ScriptApiReply.bytes(data.bytes())))
                .orElseGet(() -> refused(ErrorCode.NOT_FOUND, "there is no checkpoint to resume from"));
    }

    private Future<ScriptApiReply> say(HttpServerRequest request, ScriptCalls run) {
        return body(request, MESSAGE_BYTES, "message").compose(body -> {
            var said = MessageBody.parse(body);
            var patience = said.patience();
            return patience == null
                    ? run.say(said.outgoing()).map(agents -> ScriptApiReply.value("agents", agents))
                    : run.ask(said.outgoing(), patience).map(incoming -> ScriptApiReply.incoming(incoming, false));
        });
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

    private Future<ScriptApiReply> answer(HttpServerRequest request, ScriptCalls run) {
        return body(request, MESSAGE_BYTES, "answer")
                .compose(body -> {
                    var fields = JsonFields.lenient(body);
                    var text = fields.textOrEmpty("text");
                    fields.finish();
                    return run.answer(text);
                })
                .map(_ -> ScriptApiReply.nothing());
    }

    private Future<ScriptApiReply> vote(HttpServerRequest request, ScriptCalls run) {
        return body(request, MESSAGE_BYTES, "vote").compose(body -> {
            var fields = JsonFields.lenient(body);
            var decision = fields.textOrEmpty("decision");
            var choice = fields.textOrEmpty("choice");
            var reason = fields.textOrEmpty("reason");
            fields.finish();
            return run.vote(decision, choice, reason);
        }).map(index -> ScriptApiReply.value("index", index));
    }

    private Future<ScriptApiReply> submit(HttpServerRequest request, ScriptCalls run) {
        return body(request, TASK_BYTES, "task")
                .compose(body -> run.submit(TaskBody.parse(body)))
                .map(uid -> ScriptApiReply.value("taskUid", uid));
    }
}
