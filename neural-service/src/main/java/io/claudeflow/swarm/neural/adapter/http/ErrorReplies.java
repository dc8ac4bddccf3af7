package io.claudeflow.swarm.neural.adapter.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.ProblemMapper;
import io.claudeflow.swarm.kit.http.ProblemMapper.Kind;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;

/** Turns failures into problem details (RFC 9457), with the additions that standard clients need in order to show the cause. */
final class ErrorReplies {
    private static final ProblemMapper PROBLEMS = new ProblemMapper("the neural service",
            Map.of(NeuralCodes.CONFLICT, new Kind(409), NeuralCodes.MODEL_NOT_LOADED, new Kind(409),
                    ErrorCode.EXHAUSTED, new Kind(429), RecognitionApi.MODEL_LOADING, new Kind(503),
                    NeuralCodes.DEADLINE_EXCEEDED, new Kind(504), NeuralCodes.VOLUME_FAILED, new Kind(507)));

    private ErrorReplies() {}

    /** Clients of the Open Inference Protocol read the text in the member {@code error}. */
    static HttpReply problem(Throwable cause) {
        return reply(cause, false);
    }

    /** KServe's client reads an error only as {@code application/json}, and OpenAI's clients need an object in {@code error}. */
    static HttpReply forClient(HttpServerRequest request, Throwable cause) {
        boolean openAi = String.valueOf(request.getHeader("User-Agent")).contains("OpenAI/");
        var reply = reply(cause, openAi);
        return openAi || String.valueOf(request.path()).startsWith("/v2")
                ? reply.with(HttpReply.CONTENT_TYPE, "application/json")
                : reply;
    }

    private static HttpReply reply(Throwable cause, boolean openAi) {
        var problem = PROBLEMS.of(cause);
        var body = Json.MAPPER.<ObjectNode>valueToTree(problem).put("error", problem.detail());
        if (openAi) {
            body.putObject("error")
                    .put("message", problem.detail())
                    .put("type", problem.status() < 500 ? "invalid_request_error" : "server_error")
                    .set("code", body.get("code"));
        }
        var reply = new HttpReply(problem.status(), HttpReply.problem(problem).headers(),
                Buffer.buffer(body.toString()));
        return problem.status() == 429 ? reply.with(HttpReply.RETRY_AFTER, "1") : reply;
    }
}
