package io.claudeflow.swarm.neural.gateway.adapter.http;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.claudeflow.swarm.neural.gateway.port.GatewayMetrics;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of a model: waits for its turn, sends it until the provider answers, passes the answer on, and records the usage. The answer
 * ends only when the ledger has the usage, so a task's status and its next call both see it.
 */
final class ModelCall {
    private static final Logger LOG = LoggerFactory.getLogger(ModelCall.class);
    /** How long an answer waits for the ledger. After that, the usage is recorded later. */
    private static final int LEDGER_SECONDS = 10;
    /** The status in logs and metrics of a call whose client has left, as in nginx. */
    private static final int CLIENT_LEFT = 499;
    private static final int MAX_MODEL_CHARS = 200;
    /** A connection outlives a shorter pause of this machine, and a second request would be paid for too. */
    private static final Duration MIN_SLEEP = Duration.ofSeconds(30);
    /** A busy server turns a connection away within this time. One that is lost later has probably been worked on. */
    private static final Duration MAX_REFUSAL_DELAY = Duration.ofSeconds(15);
    private static final long SLEEP_CHECK_MILLIS = 1_000;

    private final Parts parts;
    private final GatewayCaller caller;
    private final Provider provider;
    private final ModelRequest request;
    private final HttpServerResponse response;
    private final String modelLabel;
    private final RetryRule retries;
    private final Instant since;
    private final long begin = System.nanoTime();
    private final Promise<Void> done = Promise.promise();
    private HivemindReply.CallAdmitted admitted = new HivemindReply.CallAdmitted("", 0, 0);
    private @Nullable Long firstFailureNanos;
    private long lastFailureNanos;
    private long sentNanos;
    /** Whether the provider has refused the present request for its load, or has left it waiting. */
    private boolean overloaded;
    private Duration sleptBeforeRequest = Duration.ZERO;
    private @Nullable HttpClientRequest upstream;
    private TokenUsage usage = TokenUsage.NONE;
    private UsageMeter meter;
    private Admissions.@Nullable Turn turn;
    /** Whether the provider has begun to answer the present request. */
    private boolean accepted;
    /** The provider's status, once the call is left to the next provider. */
    private OptionalInt outage = OptionalInt.empty();

    /** What all calls share. */
    record Parts(Vertx vertx, Admissions admissions, Keys keys, GatewayMetrics metrics, Tracer tracer,
            Duration timeout, AwakeClock clock) {}

    ModelCall(Parts parts, GatewayCaller caller, Providers.Target target, ModelRequest request, boolean hasFallback) {
        this.parts = parts;
        this.caller = caller;
        provider = target.provider();
        this.request = request;
        response = caller.request().response();
        meter = new UsageMeter(request);
        retries = new RetryRule(provider.config().local(), hasFallback);
        var model = request.model();
        modelLabel = (model.isEmpty() ? "(unnamed)" : model.substring(0, Math.min(MAX_MODEL_CHARS, model.length())))
                + (target.fallback() ? " (" + provider.host() + ")" : "");
        since = parts.admissions().now();
    }

    /** Answers the client, also with an error, and completes afterwards. False: the next provider has to answer. */
    Future<Boolean> run() {
        var operation = request.embeds() ? "embeddings" : "chat";
        var span = parts.tracer()
                .start(operation + " " + request.model(), caller.trace(),
                        Map.of("gen_ai.operation.name", operation, "gen_ai.request.model", request.model(),
                                "gen_ai.provider.name",
                                request.api() == ModelApi.MESSAGES ? "anthropic" : "openai", "swarm.agent",
                                caller.agent()));
        attempt(Duration.ZERO);
        long sleepCheck = AlignedTimers.every(parts.vertx(), SLEEP_CHECK_MILLIS, this::resendAfterSleep);
        return done.future().transform(ended -> {
            parts.vertx().cancelTimer(sleepCheck);
            var _ = endTurn(false);
            if (ended.failed()) {
                fail(ended.cause());
            }
            report(span,
                    outage.orElse(ended.succeeded() || response.ended()
                            ? response.getStatusCode()
                            : caller.gone() ? CLIENT_LEFT : 502));
            return Future.succeededFuture(outage.isEmpty());
        });
    }

    /** The client has left, so the provider can stop working. */
    void abandon() {
        var sent = upstream;
        if (sent != null && !response.ended()) {
            var _ = sent.reset();
        }
    }

    /**
     * The provider or a router has probably dropped the connection during a sleep without notice. The reset makes {@link #unanswered} send
     * the request again. It waits for the network to return, and for an answer that has arrived already. A local model has slept too.
     */
    private void resendAfterSleep() {
        if (turn != null && !response.headWritten() && !provider.config().local() && sleptSinceRequest()
                && !parts.clock().wakingUp()) {
            abandon();
        }
    }

    private boolean sleptSinceRequest() {
        return parts.clock().slept().minus(sleptBeforeRequest).compareTo(MIN_SLEEP) >= 0;
    }

    private void attempt(Duration hold) {
        long asked = System.nanoTime();
        meter = new UsageMeter(request);
        accepted = false;
        overloaded = false;
        parts.admissions()
                .admit(caller, provider, meter.estimate() + caller.attachmentTokens(), since, hold)
                .compose(granted -> {
                    turn = granted;
                    sentNanos = parts.clock().nanos();
                    sleptBeforeRequest = parts.clock().slept();
                    admitted = granted.budget();
                    parts.metrics().admitted(System.nanoTime() - asked);
                    return provider.send(new Provider.Call(request, caller.request().headers(), parts.timeout(),
                            opened -> upstream = opened)).compose(this::answered);
                })
                .onFailure(this::unanswered);
    }

    private Future<?> answered(HttpClientResponse answer) {
        if (answer.statusCode() / 100 != 2) {
            return answer.body().onSuccess(body -> refused(answer, answer.statusCode(), body));
        }
        accepted = true;
        provider.answers().answered(sentNanos, parts.clock().nanos());
        if (String.valueOf(answer.getHeader(HttpReply.CONTENT_TYPE)).startsWith("text/event-stream")) {
            stream(answer);
            return Future.succeededFuture();
        }
        return answer.body().onSuccess(body -> {
            meter.answer(body);
            var error = request.generates() ? ErrorBodies.status(body.toString()) : OptionalInt.empty();
            error.ifPresentOrElse(status -> refused(answer, status, body),
                    () -> endTurn(true).compose(_ -> head(answer).end(ErrorBodies.masked(body, parts.keys())))
                            .onComplete(done));
        });
    }

    private void stream(HttpClientResponse answer) {
        var _ = head(answer).setChunked(true).writeHead();
        response.drainHandler(_ -> answer.resume());
        answer.handler(chunk -> {
            var lines = ErrorBodies.masked(meter.events(chunk), parts.keys());
            if (caller.gone()) {
                abandon();
            } else if (lines.length() > 0) {
                var _ = response.write(lines);
                if (response.writeQueueFull()) {
                    answer.pause();
                }
            }
        });
        answer.end().onComplete(ended -> {
            var last = ErrorBodies.masked(meter.rest(), parts.keys());
            endTurn(true).compose(_ -> ended.succeeded() ? response.end(last) : Future.failedFuture(ended.cause()))
                    .onComplete(done);
        });
    }

    private HttpServerResponse head(HttpClientResponse answer) {
        GatewayProtocol.RESPONSE_HEADERS.stream()
                .filter(answer.headers()::contains)
                .forEach(name -> response.putHeader(name, answer.getHeader(name)));
        if (admitted.limit() > 0) {
            response.putHeader(GatewayProtocol.SPENT,
                    String.valueOf((double) (admitted.spent() + usage.tokens()) / admitted.limit()));
        }
        return response.setStatusCode(answer.statusCode());
    }

    private void refused(HttpClientResponse answer, int status, Buffer error) {
        var body = parts.keys().masked(error.toString());
        overloaded = RetryRule.overloaded(status, body);
        var _ = endTurn(meter.counted());
        if (!retried(status, answer.headers(), body) && !fellBack(status, body)) {
            head(answer).setStatusCode(status)
                    .putHeader(GatewayProtocol.SHOULD_RETRY, "false")
                    .end(body)
                    .onComplete(done);
        }
    }

    private void unanswered(Throwable cause) {
        long now = parts.clock().nanos();
        boolean slept = sleptSinceRequest();
        // A server that takes one call at a time has not even begun with a request that waits behind others.
        boolean queued = cause instanceof TimeoutException && !accepted && provider.answers().isQueued(sentNanos, now);
        boolean timedOut = cause instanceof TimeoutException && !slept && !queued;
        overloaded = queued || turn != null && !accepted && !caller.gone() && !(cause instanceof SwarmException)
                && now - sentNanos < MAX_REFUSAL_DELAY.toNanos();
        // The provider may have read the prompt.
        endTurn(accepted || upstream != null && (timedOut || slept || caller.gone())).onComplete(_ -> {
            if (cause instanceof SwarmException) {
                done.fail(cause);
            } else if (caller.gone()) {
                done.fail(GatewayCaller.left());
            } else if ((cause instanceof SSLException || timedOut
                    || !retried(RetryRule.NO_RESPONSE, MultiMap.caseInsensitiveMultiMap(), ""))
                    && !fellBack(RetryRule.NO_RESPONSE, "")) {
                done.fail(new SwarmException(GatewayProtocol.UPSTREAM_FAILED, provider.unreachable(cause)));
            }
        });
    }

    private boolean fellBack(int status, String body) {
        if (retries.fallsBack(status, body)) {
            provider.markDown(parts.admissions().now());
            outage = OptionalInt.of(status == RetryRule.NO_RESPONSE ? 502 : status);
            done.complete();
        }
        return outage.isPresent();
    }

    private boolean retried(int status, MultiMap headers, String body) {
        upstream = null;
        long now = parts.clock().nanos();
        if (firstFailureNanos == null || overloaded && provider.answers().hasAnsweredSince(lastFailureNanos)
                && retries.waitsForBusyProvider()) {
            firstFailureNanos = now;
        }
        lastFailureNanos = now;
        var pause = retries.pause(status, headers, body, Duration.ofNanos(now - firstFailureNanos));
        if (pause.isPresent() && status == RetryRule.TOO_MANY_REQUESTS) {
            // The leader holds back all calls to this provider, so that priorities apply afterwards.
            attempt(pause.get());
        } else if (pause.isPresent()) {
            parts.vertx().setTimer(pause.get().toMillis(), _ -> attempt(Duration.ZERO));
        }
        return pause.isPresent();
    }

    /** @param charged whether the provider has worked on the request */
    private Future<?> endTurn(boolean charged) {
        var ending = turn;
        turn = null;
        if (ending == null) {
            return Future.succeededFuture();
        }
        var used = charged && request.generates() ? meter.usage() : TokenUsage.NONE;
        var price = provider.config().prices().get(request.model());
        usage = usage.plus(used);
        return parts.admissions()
                .record(ending,
                        new ModelUsage(modelLabel, used, price == null ? null : price.of(used, meter.cacheWrites())),
                        overloaded)
                .onFailure(cause -> LOG.atWarn()
                        .addKeyValue("tokens", usage.tokens())
                        .setCause(cause)
                        .log("usage was not recorded"))
                .timeout(LEDGER_SECONDS, TimeUnit.SECONDS)
                .otherwiseEmpty();
    }

    /** A stream that breaks is cut off without its end, so that the client does not take it for complete. */
    private void fail(Throwable cause) {
        if (response.headWritten()) {
            var _ = caller.request().connection().close();
        } else if (!caller.gone()) {
            GatewayProtocol.error(cause).send(caller.request());
        }
    }

    private void report(Span span, int status) {
        parts.metrics().modelCalled(request.model(), status, usage, System.nanoTime() - begin);
        caller.audit(LOG, request.sha256())
                .addKeyValue("task", admitted.task())
                .addKeyValue("model", request.model())
                .addKeyValue("status", status)
                .addKeyValue("inputTokens", usage.input())
                .addKeyValue("outputTokens", usage.output())
                .log("model called");
        span.set("gen_ai.usage.input_tokens", usage.input());
        span.set("gen_ai.usage.cache_read.input_tokens", usage.cached());
        span.set("gen_ai.usage.output_tokens", usage.output());
        if (status / 100 == 2) {
            span.end();
        } else {
            span.fail("status " + status);
        }
    }
}
