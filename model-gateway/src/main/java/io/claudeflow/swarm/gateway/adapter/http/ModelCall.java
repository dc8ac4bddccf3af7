package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.gateway.port.GatewayMetrics;
import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.Prices;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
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
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One call of a model. It waits for admission, sends the request until the provider answers, passes the answer on to the client, and records the usage.
 * The response ends only when the ledger has recorded the usage, so that the task's status and the task's next call both see that usage.
 */
final class ModelCall {
    /** How long an answer waits for the ledger. After that, the usage is recorded later. */
    private static final int LEDGER_TIMEOUT_SECONDS = 10;
    /** The status in logs and metrics of a call whose client has left, as in nginx. */
    private static final int CLIENT_LEFT = 499;
    /**
     * The minimum time that this machine must have slept before a request is sent again. A connection survives a shorter pause, and the second request
     * would have to be paid for too.
     */
    private static final Duration MIN_SLEEP_FOR_RESEND = Duration.ofSeconds(30);
    /** A busy server rejects a connection within this time. If a connection is lost later, the server has probably worked on the request. */
    private static final Duration MAX_REFUSAL_DELAY = Duration.ofSeconds(15);
    private static final long TICK_MILLIS = 1_000;

    private final Parts parts;
    private final GatewayCaller caller;
    private final Provider provider;
    private final ModelRequest request;
    private final HttpServerResponse response;
    private final FlexCall flex;
    private final CallCost pricing;
    private final RetryRule retries;
    private final Instant waitingSince;
    private final WaitHints hints;
    private final OutputLimit limit;
    private final Promise<Void> done = Promise.promise();
    private final CallSpending spending = new CallSpending();
    private @Nullable Long firstFailureNanos;
    private long lastFailureNanos;
    private long sentNanos;
    /** Whether the provider has refused the current request because it is overloaded, or has left the request waiting in its queue. */
    private boolean overloaded;
    private Duration sleptBeforeRequest = Duration.ZERO;
    private @Nullable HttpClientRequest upstream;
    private UsageMeter meter;
    private Admissions.@Nullable Turn turn;
    /** Whether the provider has begun to answer the present request. */
    private boolean accepted;
    /** The id under which the present request waits for its turn. */
    private long requestId;
    /** The HTTP status of the provider's failure. It is present once the call has been handed over to the next provider. */
    private OptionalInt outageStatus = OptionalInt.empty();

    /** What all calls share. */
    record Parts(Vertx vertx, Admissions admissions, Keys keys, GatewayMetrics metrics, Tracer tracer,
            Duration timeout, AwakeClock clock, Prices prices) {}

    ModelCall(Parts parts, GatewayCaller caller, Providers.Target target, ModelRequest request, boolean hasFallback) {
        this.parts = parts;
        this.caller = caller;
        provider = target.provider();
        this.request = request;
        response = caller.request().response();
        meter = new UsageMeter(request);
        retries = new RetryRule(provider.config().local(), hasFallback);
        flex = new FlexCall(provider, request, caller.run().step(), parts.clock()::nanos);
        pricing = new CallCost(parts.prices(), target, request, flex);
        waitingSince = parts.admissions().now();
        hints = new WaitHints(parts, caller, provider, flex);
        limit = new OutputLimit(parts.vertx(), request, provider);
    }

    /** Sends the answer or an error to the client, and then completes with true. Completes with false if the next provider has to answer instead. */
    Future<Boolean> run() {
        var telemetry = new CallTelemetry(parts, caller, request);
        attempt(Duration.ZERO);
        long ticks = AlignedTimers.every(parts.vertx(), TICK_MILLIS, () -> {
            resendAfterSleep();
            if (turn != null) {
                hints.sent(parts.clock().nanos() - sentNanos);
            } else if (!accepted) {
                hints.waits();
            }
            noteProviderWorking();
        });
        return done.future().transform(ended -> {
            parts.vertx().cancelTimer(ticks);
            var _ = endTurn(false);
            if (ended.failed()) {
                fail(ended.cause());
            }
            telemetry.end(spending.task(), spending.usage(),
                    outageStatus.orElse(ended.succeeded() || response.ended()
                            ? response.getStatusCode()
                            : caller.gone() ? CLIENT_LEFT : 502));
            return Future.succeededFuture(outageStatus.isEmpty());
        });
    }

    /** Ends the wait for a turn, or resets the request so that the provider can stop working, for example when the client has disconnected. */
    void abandon() {
        parts.admissions().withdraw(requestId);
        var sent = upstream;
        if (sent != null && !response.ended()) {
            var _ = sent.reset();
        }
    }

    /**
     * Resets the request after this machine has slept, because the provider or a router has probably dropped the connection without notice. The reset
     * makes {@link #onNoAnswer} send the request again. This method does nothing during the wake-up period, so that the network can return and an answer
     * that has already arrived can be read. It also does nothing for a local model, which has slept too.
     */
    private void resendAfterSleep() {
        if (turn != null && !response.headWritten() && !provider.config().local() && sleptSinceRequest()
                && !parts.clock().wakingUp()) {
            abandon();
        }
    }

    private void noteProviderWorking() {
        long now = parts.clock().nanos();
        if (turn != null && upstream != null && now - sentNanos > MAX_REFUSAL_DELAY.toNanos()) {
            provider.availability().working(now);
        }
    }

    private boolean sleptSinceRequest() {
        return parts.clock().slept().minus(sleptBeforeRequest).compareTo(MIN_SLEEP_FOR_RESEND) >= 0;
    }

    private void attempt(Duration hold) {
        long admissionStartNanos = System.nanoTime();
        meter = new UsageMeter(request);
        accepted = false;
        overloaded = false;
        long tokens = meter.estimate() + caller.attachmentTokens();
        var quote = pricing.quote(Math.max(0, tokens - request.maxOutput()), limit.least(), parts.admissions().now());
        requestId = Admissions.newId();
        parts.admissions()
                .admit(new ModelCalls.Request(requestId, caller.run().step(), caller.agent(), provider.id(),
                        waitingSince.toEpochMilli(), hold, tokens, provider.config().slots(), quote))
                .<Void>compose(granted -> {
                    turn = granted;
                    sentNanos = parts.clock().nanos();
                    sleptBeforeRequest = parts.clock().slept();
                    spending.admitted(granted.grant().budget());
                    parts.metrics().admitted(System.nanoTime() - admissionStartNanos);
                    if (caller.gone()) {
                        return Future.failedFuture(GatewayCaller.left());
                    }
                    var outage = provider.availability().outage(sentNanos);
                    if (outage.isPresent()) {
                        return endTurn(false).andThen(_ -> giveUp(outage.get())).mapEmpty();
                    }
                    flex.requireTier();
                    return limit.apply(granted.grant().outputLimit())
                            .compose(limited -> provider.send(new Provider.Call(limited, caller.request().headers(),
                                    parts.timeout(), opened -> upstream = opened)))
                            .compose(this::onAnswer)
                            .mapEmpty();
                })
                .onFailure(this::onNoAnswer);
        if (caller.gone()) {
            abandon();
        }
    }

    private Future<?> onAnswer(HttpClientResponse answer) {
        if (answer.statusCode() / 100 != 2) {
            return answer.body().onSuccess(body -> onErrorAnswer(answer, answer.statusCode(), body));
        }
        accepted = true;
        provider.answers().answered(sentNanos, parts.clock().nanos());
        if (String.valueOf(answer.getHeader(HttpReply.CONTENT_TYPE)).startsWith("text/event-stream")) {
            provider.availability().responded();
            stream(answer);
            return Future.succeededFuture();
        }
        meter.headers(answer.headers());
        return answer.body().onSuccess(body -> {
            var error = meter.answer(body);
            if (error.isPresent()) {
                onErrorAnswer(answer, error.getAsInt(), body);
                return;
            }
            provider.availability().responded();
            if (limit.hasCut(body, meter.usage().output())) {
                repeat(true);
            } else {
                endTurn(true).compose(_ -> copyResponseHead(answer).end(ErrorBodies.masked(body, parts.keys())))
                        .onComplete(done);
            }
        });
    }

    private void stream(HttpClientResponse answer) {
        var _ = copyResponseHead(answer).setChunked(true).writeHead();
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

    private HttpServerResponse copyResponseHead(HttpClientResponse answer) {
        GatewayProtocol.RESPONSE_HEADERS.stream()
                .filter(answer.headers()::contains)
                .forEach(name -> response.putHeader(name, answer.getHeader(name)));
        spending.share().ifPresent(share -> response.putHeader(GatewayProtocol.SPENT, String.valueOf(share)));
        return response.setStatusCode(answer.statusCode());
    }

    private void onErrorAnswer(HttpClientResponse answer, int sentStatus, Buffer error) {
        var body = parts.keys().masked(error.toString());
        if (flex.lacksCapacity(sentStatus, body)) {
            upstream = null;
            var _ = endTurn(meter.counted());
            flex.pause(answer.headers(), body)
                    .ifPresentOrElse(this::attemptAfter, this::leaveFullTier);
            return;
        }
        if (limit.mayHaveCaused(sentStatus)) {
            repeat(meter.counted());
            return;
        }
        int status = ProviderQuirks.isPassingLackOfCredit(sentStatus, body,
                answer.headers().contains(HttpReply.RETRY_AFTER)) ? RetryRule.TOO_MANY_REQUESTS : sentStatus;
        overloaded = RetryRule.overloaded(status, body);
        var _ = endTurn(meter.counted());
        if (!RetryRule.serverFailed(status, body)) {
            provider.availability().responded();
        } else if (endsInOutage(true, provider.failing(status, body))) {
            return;
        }
        if (overloaded && status == RetryRule.TOO_MANY_REQUESTS) {
            provider.availability().limited(parts.clock().nanos());
        }
        if (!tryScheduleRetry(status, answer.headers(), body) && !tryFallback(status, body)) {
            copyResponseHead(answer).setStatusCode(status)
                    .putHeader(GatewayProtocol.SHOULD_RETRY, "false")
                    .end(body)
                    .onComplete(done);
        }
    }

    private void onNoAnswer(Throwable cause) {
        long now = parts.clock().nanos();
        boolean slept = sleptSinceRequest();
        // A server that takes one call at a time has not even begun with a request that waits behind others.
        boolean queued = cause instanceof TimeoutException && !accepted && provider.answers().isQueued(sentNanos, now);
        boolean timedOut = cause instanceof TimeoutException && !slept && !queued;
        overloaded = queued || turn != null && !accepted && !caller.gone() && !(cause instanceof SwarmException)
                && now - sentNanos < MAX_REFUSAL_DELAY.toNanos();
        // The request is charged if the provider may have read the prompt.
        endTurn(accepted || upstream != null && (timedOut || slept || caller.gone())).onComplete(_ -> {
            if (cause instanceof SwarmException) {
                done.fail(cause);
            } else if (caller.gone()) {
                done.fail(GatewayCaller.left());
            } else if (Provider.isUntrusted(cause)) {
                giveUp(provider.unreachable(cause));
            } else if ((slept || queued || !endsInOutage(upstream != null, provider.unreachable(cause)))
                    && (timedOut || !tryScheduleRetry(RetryRule.NO_RESPONSE, MultiMap.caseInsensitiveMultiMap(), ""))
                    && !tryFallback(RetryRule.NO_RESPONSE, "")) {
                done.fail(new SwarmException(GatewayProtocol.UPSTREAM_FAILED, provider.unreachable(cause)));
            }
        });
    }

    /** Records a failure of the provider, and ends the call if the provider is down. The swarm's own model may take minutes to start. */
    private boolean endsInOutage(boolean connected, String problem) {
        if (provider.config().local()) {
            return false;
        }
        long now = parts.clock().nanos();
        var step = caller.run().step();
        provider.availability().failed(step.taskUid() + "/" + step.path(), connected, problem, now);
        var outage = provider.availability().outage(now);
        outage.ifPresent(this::giveUp);
        return outage.isPresent();
    }

    private void giveUp(String problem) {
        if (!tryFallback(RetryRule.NO_RESPONSE, "")) {
            done.fail(new SwarmException(GatewayProtocol.PROVIDER_DOWN, problem));
        }
    }

    /** The provider is not marked as down, because it still serves ordinary calls. */
    private void leaveFullTier() {
        if (retries.fallsBack(RetryRule.NO_RESPONSE, "")) {
            handOver(RetryRule.NO_RESPONSE);
        } else {
            done.fail(new SwarmException(GatewayProtocol.PROVIDER_DOWN, flex.exhausted()));
        }
    }

    private void handOver(int status) {
        outageStatus = OptionalInt.of(status == RetryRule.NO_RESPONSE ? 502 : status);
        done.complete();
    }

    private boolean tryFallback(int status, String body) {
        if (retries.fallsBack(status, body)) {
            provider.markDown(parts.admissions().now());
            handOver(status);
        }
        return outageStatus.isPresent();
    }

    private boolean tryScheduleRetry(int status, MultiMap headers, String body) {
        upstream = null;
        long now = parts.clock().nanos();
        boolean busy = overloaded && provider.answers().hasAnsweredSince(lastFailureNanos);
        if (firstFailureNanos == null
                || (busy || provider.availability().failsAllCalls(now)) && retries.waitsForBusyProvider()) {
            firstFailureNanos = now;
        }
        lastFailureNanos = now;
        var pause = retries.pause(status, headers, body, Duration.ofNanos(now - firstFailureNanos));
        if (pause.isPresent() && status == RetryRule.TOO_MANY_REQUESTS) {
            // The leader holds back all calls to this provider, so that priorities apply afterwards.
            attempt(RetryRule.askedPause(headers, body).orElseGet(() -> provider.answers().shorten(pause.get(), now)));
        } else {
            pause.ifPresent(this::attemptAfter);
        }
        return pause.isPresent();
    }

    private void repeat(boolean charged) {
        upstream = null;
        endTurn(charged).onComplete(_ -> attempt(Duration.ZERO));
    }

    private void attemptAfter(Duration pause) {
        parts.vertx().setTimer(pause.toMillis(), _ -> attempt(Duration.ZERO));
    }

    /** @param charged whether the provider has worked on the request */
    private Future<?> endTurn(boolean charged) {
        var endingTurn = turn;
        turn = null;
        if (endingTurn == null) {
            return Future.succeededFuture();
        }
        var used = pricing.charge(charged, meter, parts.admissions().now());
        spending.add(used);
        return parts.admissions()
                .record(endingTurn, used, overloaded)
                .timeout(LEDGER_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .otherwiseEmpty();
    }

    /**
     * Reports a failure to the client. If the response has begun, the connection is closed without ending it, so that the client does not take it for
     * complete.
     */
    private void fail(Throwable cause) {
        if (response.headWritten()) {
            var _ = caller.request().connection().close();
        } else if (!caller.gone()) {
            GatewayProtocol.error(cause).send(caller.request());
        }
    }
}
