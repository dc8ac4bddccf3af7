package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.mesh.gateway.FlexTier;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.vertx.core.MultiMap;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Follows one call through the {@link FlexTier}. It waits while the tier has no room, finds out which price an answer has, and keeps a task from going on at
 * the full price. It does nothing for a call that does not ask for the tier. Used on one event loop.
 */
final class FlexCall {
    /** A call is given up when the tier has served no call of its task for this long. */
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    /** OpenAI asks for pauses of this length. */
    private static final Duration MAX_ASKED_PAUSE = Duration.ofMinutes(5);
    /** A task stops after this many answers in a row at the full price, or after one if it is the task's first. */
    private static final int MAX_FULL_PRICE_ANSWERS = 3;
    /** Both providers use the status 429 for a full tier and for a rate limit. OpenAI's message names a rate limit, and so do Gemini's details. */
    private static final Pattern RATE_LIMIT = Pattern.compile("(?i)rate limit|QuotaFailure|retryDelay");

    private final Provider provider;
    private final ModelRequest request;
    private final LongSupplier nanos;
    /** Null: the call does not ask for the tier. */
    private final @Nullable TaskHistory task;
    private final Backoff backoff = new Backoff(FIRST_PAUSE, MAX_PAUSE);
    private @Nullable Long firstRefusalNanos;

    /** What the calls of one task have learned about one model. */
    static final class TaskHistory {
        private @Nullable Long lastServedNanos;
        private int fullPriceAnswers;
    }

    FlexCall(Provider provider, ModelRequest request, StepKey step, LongSupplier nanos) {
        this.provider = provider;
        this.request = request;
        this.nanos = nanos;
        // A retry of the task has other numbers of attempts, so it tries the tier again.
        task = request.flex()
                ? provider.flexHistories()
                        .get(step.taskUid() + "/" + step.attempt() + "/" + request.model(), TaskHistory::new)
                : null;
    }

    /** Throws NoFlexTier if the request would be served at the full price. */
    void requireTier() {
        if (task == null) {
            return;
        }
        provider.flexProblem(request.model(), request.api()).ifPresent(problem -> {
            throw new SwarmException(GatewayProtocol.NO_FLEX_TIER, problem);
        });
        if (task.fullPriceAnswers >= (task.lastServedNanos == null ? 1 : MAX_FULL_PRICE_ANSWERS)) {
            throw new SwarmException(GatewayProtocol.NO_FLEX_TIER,
                    "the provider " + provider.host() + " has answered for "
                            + request.model()
                            + " without confirming the flex tier, so further calls would have the full price");
        }
    }

    /** Records the tier of an answer, and returns whether the call has the tier's price. A call that has broken off is assumed to have it. */
    boolean isDiscounted(UsageMeter meter) {
        if (task == null) {
            return false;
        }
        // Gemini never moves a call to another tier, and its OpenAI-compatible API is not documented to name the tier.
        var tier = meter.serviceTier()
                .or(() -> provider.isGemini() ? Optional.of(ModelRequest.FLEX) : Optional.empty());
        if (tier.isEmpty() && !meter.hasAnswer()) {
            return true;
        }
        boolean discounted = tier.filter(ModelRequest.FLEX::equalsIgnoreCase).isPresent();
        task.fullPriceAnswers = discounted ? 0 : task.fullPriceAnswers + 1;
        if (discounted && meter.hasAnswer()) {
            task.lastServedNanos = nanos.getAsLong();
        }
        return discounted;
    }

    /** Whether the error only says that the tier is full, or that the request has waited too long in its queue. It is no rate limit and no failure. */
    boolean lacksCapacity(int status, String body) {
        return task != null && switch (status) {
            case 408, 503, 504 -> true;
            case RetryRule.TOO_MANY_REQUESTS -> RetryRule.overloaded(status, body) && !RATE_LIMIT.matcher(body).find();
            default -> false;
        } && ProviderQuirks.Refusal.of(status, body) != ProviderQuirks.Refusal.FLEX;
    }

    /** The pause after such an error; empty: the call is given up, with the message {@link #exhausted}. */
    Optional<Duration> pause(MultiMap headers, String body) {
        long now = nanos.getAsLong();
        if (firstRefusalNanos == null) {
            firstRefusalNanos = now;
        }
        var lastServed = task == null ? null : task.lastServedNanos;
        long waited = Math.min(now - firstRefusalNanos, lastServed == null ? Long.MAX_VALUE : now - lastServed);
        var pause = RetryRule.askedPause(headers, body).orElseGet(() -> Duration.ofMillis(backoff.nextJittered()));
        return waited < PATIENCE.toNanos()
                ? Optional.of(pause.compareTo(MAX_ASKED_PAUSE) < 0 ? pause : MAX_ASKED_PAUSE)
                : Optional.empty();
    }

    String exhausted() {
        return "the provider " + provider.host() + " has had no room in its flex tier for " + PATIENCE.toMinutes()
                + " minutes; to pay the full price instead, leave out --flex, or run swarm task retry --no-flex";
    }

    /** What the provider does that makes this call wait, as the end of a sentence. */
    Optional<String> delay() {
        return firstRefusalNanos == null ? Optional.empty() : Optional.of("has no room in its flex tier");
    }
}
