package io.claudeflow.swarm.agent.adapter.llm;

import io.claudeflow.swarm.agent.executor.llm.Gateway;
import io.claudeflow.swarm.agent.llm.Model;
import io.claudeflow.swarm.agent.output.ServiceWaits;
import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.replica.ReplicaClient;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends requests to the model gateway with the agent's token. Used on the agent's context. */
public final class GatewayClient implements Gateway {
    /** A silent pod is given up sooner, so a request that is still open after this time waits for the model and no longer for the gateway. */
    private static final Duration ACCEPTED = Duration.ofSeconds(20);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    private static final int CONNECTIONS = 1_024;

    private final Vertx vertx;
    private final ReplicaClient client;
    private final String url;
    private final AgentModel.Choice choice;
    private final TokenFile token;

    /** See {@link Gateway#exchange}. */
    record Request(GatewayRun run, HttpMethod method, String uri, MultiMap headers, Buffer body, boolean repeatable,
            Future<Void> abandoned) {}

    public GatewayClient(Vertx vertx, String url, AgentModel.Choice choice, Certificates certificates,
            TokenFile token) {
        this.vertx = vertx;
        this.url = url;
        this.choice = choice;
        this.token = token;
        client = new ReplicaClient(vertx, ReplicaClient.behind(vertx, url), certificates, CONNECTIONS);
    }

    @Override
    public Future<Model.Answer> exchange(GatewayRun run, String path, @Nullable String body, boolean repeatable,
            long attachmentTokens, Future<Void> abandoned) {
        var request = new Request(run, body == null ? HttpMethod.GET : HttpMethod.POST, path,
                MultiMap.caseInsensitiveMultiMap(),
                Buffer.buffer(Objects.toString(body, "")), repeatable, abandoned);
        if (attachmentTokens > 0) {
            request.headers().set(GatewayProtocol.ATTACHMENT_TOKENS, String.valueOf(attachmentTokens));
        }
        return send(request, response -> response.body()
                .map(whole -> new Model.Answer(response.statusCode(), whole.toString(),
                        Double.parseDouble(
                                Objects.requireNonNullElse(response.getHeader(GatewayProtocol.SPENT), "0")))));
    }

    /** @param reader gets the response; the request is repeated if it fails with anything but a SwarmException */
    <T> Future<T> send(Request request, Function<HttpClientResponse, Future<T>> reader) {
        var exchange = new Exchange<>(request, reader);
        request.abandoned().onComplete(_ -> exchange.abandon());
        return request.run().waiting(() -> {
            exchange.attempt();
            return exchange.result.future().andThen(_ -> {
                exchange.wait.close();
                exchange.providerWait.close();
            });
        });
    }

    private final class Exchange<T> {
        private final Request request;
        private final Function<HttpClientResponse, Future<T>> reader;
        private final Promise<T> result = Promise.promise();
        private final Backoff backoff = new Backoff(FIRST_PAUSE, MAX_PAUSE);
        private final ServiceWaits.Wait wait;
        /** The gateway limits this wait itself. */
        private final ServiceWaits.Wait providerWait;
        private boolean repeated;
        private @Nullable HttpClientRequest sent;

        Exchange(Request request, Function<HttpClientResponse, Future<T>> reader) {
            this.request = request;
            this.reader = reader;
            wait = request.run().output().waits().on(ServiceWaits.MODEL_GATEWAY);
            providerWait = request.run().output().waits().on(ServiceWaits.MODEL_GATEWAY);
        }

        void abandon() {
            var open = sent;
            if (result.tryFail(new SwarmException(ErrorCode.REQUEST_TIMEOUT, "the caller has left")) && open != null) {
                var _ = open.reset();
            }
        }

        void attempt() {
            sent = null;
            token.read()
                    .compose(secret -> client.open(new RequestOptions().setMethod(request.method())
                            .setAbsoluteURI(url + request.uri())
                            .setHeaders(MultiMap.caseInsensitiveMultiMap().addAll(request.headers()))
                            .putHeader("Authorization", "Bearer " + secret)
                            .putHeader(TraceContext.HEADER, request.run().traceparent())
                            .putHeader(GatewayProtocol.RUN,
                                    request.run().on(choice).header())))
                    .compose(opened -> {
                        if (result.future().isComplete()) {
                            return opened.reset().compose(_ -> result.future());
                        }
                        sent = opened;
                        opened.earlyHintsHandler(this::hinted);
                        if (repeated) {
                            vertx.setTimer(ACCEPTED.toMillis(), _ -> {
                                if (opened.equals(sent)) {
                                    wait.close();
                                }
                            });
                        }
                        return opened.send(request.body()).compose(this::answered);
                    })
                    .onComplete(result::tryComplete, this::failed);
        }

        private void hinted(MultiMap hints) {
            var reason = Objects.requireNonNullElse(hints.get(GatewayProtocol.WAIT_REASON), "");
            if (reason.isEmpty() || result.future().isComplete()) {
                providerWait.close();
            } else {
                providerWait.show(reason);
            }
        }

        private Future<T> answered(HttpClientResponse response) {
            if (!"true".equals(response.getHeader(GatewayProtocol.SHOULD_RETRY))) {
                return reader.apply(response);
            }
            return response.body().compose(body -> {
                // The gateway has done nothing.
                sent = null;
                return Future.failedFuture(JsonValues.errorMessage(body.toString()));
            });
        }

        private void failed(Throwable cause) {
            if (result.future().isComplete() || cause instanceof SwarmException) {
                result.tryFail(cause);
            } else if (sent != null && !request.repeatable()) {
                result.fail(new SwarmException(ErrorCode.INDETERMINATE,
                        "the connection to the gateway broke, so it is unknown whether the call had its effect; check that before you repeat it"));
            } else {
                try {
                    wait.failed(cause);
                    repeated = true;
                    vertx.setTimer(backoff.nextJittered(), _ -> attempt());
                } catch (SwarmException tooLong) {
                    result.fail(new SwarmException(GatewayProtocol.UPSTREAM_FAILED,
                            String.valueOf(tooLong.getMessage()), tooLong));
                }
            }
        }
    }
}
