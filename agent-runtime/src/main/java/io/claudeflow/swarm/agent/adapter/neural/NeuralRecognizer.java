package io.claudeflow.swarm.agent.adapter.neural;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.agent.recognition.TextRecognizer;
import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.replica.ReplicaClient;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.stream.Stream;

/** Sends pictures to the neural service with the agent's token. Any thread. */
public final class NeuralRecognizer implements TextRecognizer {
    /** Pictures queue behind each other at the service. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int CONNECTIONS = 16;

    private final Context context;
    private final ReplicaClient client;
    private final String url;
    private final TokenFile token;

    private record Reply(int status, Buffer body) {}

    /** @param url {@code http://host:port}, or https */
    public NeuralRecognizer(Context context, String url, Certificates certificates, TokenFile token) {
        this.context = context;
        this.client = new ReplicaClient(context.owner(), ReplicaClient.behind(context.owner(), url), certificates,
                CONNECTIONS);
        this.url = url;
        this.token = token;
    }

    @Override
    public Future<Recognition> recognize(byte[] picture) {
        return Future.future(answer -> context.runOnContext(_ -> send(picture).map(NeuralRecognizer::read)
                .onComplete(answer)));
    }

    private Future<Reply> send(byte[] picture) {
        var options = new RequestOptions().setMethod(HttpMethod.POST)
                .setAbsoluteURI(url + RecognitionApi.PATH + "?timeout=" + TIMEOUT.toMinutes() + "m")
                .setTimeout(TIMEOUT.plusSeconds(10).toMillis());
        return token.read()
                .compose(secret -> client.send(options.putHeader("Authorization", "Bearer " + secret),
                        Buffer.buffer(picture), false,
                        response -> response.body().map(body -> new Reply(response.statusCode(), body))))
                .recover(cause -> Future.failedFuture(SwarmException.hasCode(cause, ErrorCode.INDETERMINATE)
                        ? new SwarmException(ErrorCode.INDETERMINATE,
                                "the neural service has not answered: " + cause.getMessage(), cause)
                        : new SwarmException(ErrorCode.UNAVAILABLE,
                                "it is not reached at " + url + ": " + cause.getMessage(), cause)));
    }

    private static Recognition read(Reply reply) {
        if (reply.status() == 200) {
            return Json.read(reply.body().toString(), Recognition.class);
        }
        JsonNode problem = JsonValues.parse(reply.body().toString()).orElse(MissingNode.getInstance());
        var code = Stream
                .of(RecognitionApi.MODEL_NOT_LOADED, RecognitionApi.MODEL_LOADING, RecognitionApi.UNREADABLE_PICTURE)
                .filter(known -> known.name().equals(problem.path("code").asText()))
                .findFirst()
                .orElse(switch (reply.status()) {
                    case 429 -> ErrorCode.EXHAUSTED;
                    case 502, 503 -> ErrorCode.UNAVAILABLE;
                    case 504 -> ErrorCode.INDETERMINATE;
                    default -> ErrorCode.INVALID;
                });
        throw new SwarmException(code,
                problem.path("detail").asText("the neural service has answered with the status " + reply.status()));
    }
}
