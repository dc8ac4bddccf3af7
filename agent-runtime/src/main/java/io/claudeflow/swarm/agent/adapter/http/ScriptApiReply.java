package io.claudeflow.swarm.agent.adapter.http;

import io.claudeflow.swarm.agent.message.IncomingMessage;
import io.claudeflow.swarm.agent.script.ScriptCalls;
import io.claudeflow.swarm.agent.script.StepInfo;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemDetails;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.ProblemMapper.Kind;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A response in both of its forms.
 *
 * @param type the content type of {@code body}
 * @param text for clients that accept text/plain
 */
record ScriptApiReply(int status, String type, Buffer body, Buffer text) {
    /** Codes of the hive-mind that are missing here count as errors of the script. */
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the agent", Map.of(
            ScriptCalls.FENCED, new Kind(409),
            new ErrorCode("BallotAlreadyCast", Blame.USER), new Kind(410),
            new ErrorCode("DecisionClosed", Blame.USER), new Kind(410),
            ErrorCode.EXHAUSTED, new Kind(507)));
    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain";

    static ScriptApiReply nothing() {
        return new ScriptApiReply(204, "", Buffer.buffer(), Buffer.buffer());
    }

    static ScriptApiReply value(String name, Object value) {
        return new ScriptApiReply(200, JSON, new JsonObject().put(name, value).toBuffer(), Buffer.buffer(value + "\n"));
    }

    /** @param sender whether the text begins with a line that names the sender */
    static ScriptApiReply incoming(IncomingMessage incoming, boolean sender) {
        var text = incoming.text().endsWith("\n") ? incoming.text() : incoming.text() + "\n";
        return document(incoming, sender ? incoming.from() + "\n" + text : text);
    }

    static ScriptApiReply document(Object document, String text) {
        return new ScriptApiReply(200, JSON, HttpReply.json(200, document).body(), Buffer.buffer(text));
    }

    static ScriptApiReply bytes(byte[] bytes) {
        return new ScriptApiReply(200, "application/octet-stream", Buffer.buffer(bytes), Buffer.buffer(bytes));
    }

    static ScriptApiReply facts(StepInfo facts) {
        return document(facts, Json.MAPPER.valueToTree(facts)
                .propertyStream()
                .map(field -> field.getKey() + ": " + field.getValue().asText() + "\n")
                .collect(Collectors.joining()));
    }

    static ScriptApiReply problem(Throwable cause) {
        var problem = PROBLEMS.of(cause).untyped();
        var reply = HttpReply.problem(problem);
        return new ScriptApiReply(reply.status(), ProblemDetails.MEDIA_TYPE, reply.body(),
                Buffer.buffer(problem.detail() + "\n"));
    }

    /** The form that the request asks for. */
    HttpReply acceptedBy(HttpServerRequest request) {
        var accept = request.getHeader("Accept");
        boolean plain = accept != null && accept.contains(TEXT) && !type.equals("application/octet-stream");
        var headers = status == 204
                ? Map.<String, String>of()
                : Map.of(HttpReply.CONTENT_TYPE, plain ? TEXT + "; charset=utf-8" : type);
        var reply = new HttpReply(status, headers, plain ? text : body);
        return status == 401 ? reply.with("WWW-Authenticate", "Bearer") : reply;
    }
}
