package io.claudeflow.swarm.agent.adapter.llm;

import io.claudeflow.swarm.agent.executor.llm.LlmExecutor;
import io.claudeflow.swarm.agent.executor.llm.ModelLookup;
import io.claudeflow.swarm.agent.llm.MaskedRequest;
import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.agent.script.RunTokenRegistry;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.BearerToken;
import io.claudeflow.swarm.kit.http.BodyReader;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the requests of scripts to the model gateway. Their API key is the token of their run. */
public final class GatewayProxy implements Handler<HttpServerRequest> {
    private static final long ALL_BODIES = 2L * GatewayProtocol.LONGEST_REQUEST;

    private final Vertx vertx;
    private final RunTokenRegistry runs;
    private final @Nullable GatewayClient gateway;
    private final BodyReader bodies;
    private final ModelLookup models;

    /** @param gateway null: the swarm has no language model */
    public GatewayProxy(Vertx vertx, RunTokenRegistry runs, @Nullable GatewayClient gateway, ModelLookup models) {
        this.vertx = vertx;
        this.models = models;
        this.runs = runs;
        this.gateway = gateway;
        bodies = new BodyReader(vertx, ALL_BODIES, Duration.ofMinutes(5));
    }

    @Override
    public void handle(HttpServerRequest request) {
        Promise<Void> abandoned = Promise.promise();
        request.response().closeHandler(abandoned::tryComplete);
        bodies.read(request, GatewayProtocol.LONGEST_REQUEST,
                (_, most) -> "the request has more than " + (most >> 20) + " MiB",
                body -> forward(request, body, abandoned.future())).onFailure(cause -> {
                    if (request.response().headWritten()) {
                        // The client must not take a broken stream for a complete one.
                        var _ = request.connection().close();
                    } else {
                        GatewayProtocol.error(cause).send(request);
                    }
                });
    }

    private Future<Void> forward(HttpServerRequest request, Buffer body, Future<Void> abandoned) {
        var run = Stream.of(BearerToken.of(request.headers()), request.getHeader("x-api-key"))
                .filter(Objects::nonNull)
                .flatMap(token -> runs.find(token).stream())
                .findFirst()
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAUTHENTICATED,
                        "the API key is not that of a running script; use $OPENAI_API_KEY or $ANTHROPIC_API_KEY as the agent sets them"))
                .gateway();
        var client = gateway;
        if (client == null) {
            throw new SwarmException(ErrorCode.NOT_FOUND, LlmExecutor.NO_MODEL);
        }
        var headers = MultiMap.caseInsensitiveMultiMap();
        GatewayProtocol.REQUEST_HEADERS.forEach(name -> headers.add(name, request.headers().getAll(name)));
        boolean repeatable = request.method().equals(HttpMethod.GET)
                || request.uri().startsWith(GatewayProtocol.MODELS);
        return models.resolve(run, abandoned)
                .compose(_ -> masked(body, run.output().maskForModel()))
                .compose(masked -> client.send(
                        new GatewayClient.Request(run, request.method(), request.uri(), headers, masked, repeatable,
                                abandoned),
                        answer -> pass(answer, request.response(), run)));
    }

    /** A program such as Claude Code reads the step's files itself, so their secrets can be masked only here. */
    private Future<Buffer> masked(Buffer body, SecretMask mask) {
        return mask.isEmpty()
                ? Future.succeededFuture(body)
                : vertx.executeBlocking(() -> MaskedRequest.of(body.toString(), mask), false)
                        .map(text -> Buffer.buffer(Objects.requireNonNull(text)));
    }

    private static Future<Void> pass(HttpClientResponse answer, HttpServerResponse response, GatewayRun run) {
        response.setStatusCode(answer.statusCode());
        Stream.concat(GatewayProtocol.RESPONSE_HEADERS.stream(),
                Stream.of(GatewayProtocol.SHOULD_RETRY, GatewayProtocol.SPENT))
                .filter(answer.headers()::contains)
                .forEach(name -> response.putHeader(name, answer.getHeader(name)));
        Future<Void> passed;
        if (answer.headers().contains("Content-Length")) {
            passed = answer.body().compose(whole -> {
                run.budgetSpent(JsonValues.isBudgetSpent(answer.statusCode(), whole.toString())
                        ? JsonValues.errorMessage(whole.toString())
                        : null);
                return response.end(whole);
            });
        } else {
            run.budgetSpent(null);
            var _ = response.setChunked(true).writeHead();
            passed = answer.pipe().endOnFailure(false).to(response);
        }
        return passed.recover(cause -> Future.failedFuture(
                response.headWritten()
                        ? new SwarmException(GatewayProtocol.UPSTREAM_FAILED, "the answer broke off", cause)
                        : cause));
    }
}
