package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.vertx.core.MultiMap;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether a request that a provider has not served is sent again, and when. */
final class RetryRule {
    static final int TOO_MANY_REQUESTS = 429;
    /** Stands for a request without any response. */
    static final int NO_RESPONSE = 0;
    /** For rate limits, and for a local model that starts. It is less than the ten minutes that the SDKs wait. */
    private static final Duration RATE_LIMIT_TIMEOUT = Duration.ofMinutes(8);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BEFORE_FALLBACK = Duration.ofSeconds(2);
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(500);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(8);
    /** A model that fails on a prompt usually fails again, after working as long. */
    private static final int SERVER_ERRORS = 3;
    private static final int MAX_BUSY_WAITS = 20;
    private static final int UNAVAILABLE = 503;
    /** Anthropic's status for too much load. */
    private static final int OVERLOADED = 529;

    private final boolean local;
    private final boolean hasFallback;
    private final Backoff backoff = new Backoff(FIRST_BACKOFF, MAX_BACKOFF);
    private int serverErrors;
    private int busyWaits;

    RetryRule(boolean local, boolean hasFallback) {
        this.hasFallback = hasFallback;
        this.local = local;
    }

    /**
     * The pause before the next attempt; empty: there is none.
     *
     * @param failing the time since the first failure
     */
    Optional<Duration> pause(int status, MultiMap headers, String body, Duration failing) {
        var refusal = ProviderQuirks.Refusal.of(status, body);
        // A request with more tokens than the limit per minute gets the status 429, and would never pass.
        if (refusal == ProviderQuirks.Refusal.QUOTA || refusal == ProviderQuirks.Refusal.MALFORMED
                || refusal == ProviderQuirks.Refusal.CONTEXT && status == TOO_MANY_REQUESTS) {
            return Optional.empty();
        }
        boolean limited = status == TOO_MANY_REQUESTS;
        boolean starting = local && (status == NO_RESPONSE || status == 503);
        boolean passing = status == NO_RESPONSE || status == 408 || status > 500
                || status == 500 && ++serverErrors < SERVER_ERRORS;
        if (!limited && !passing || "false".equals(headers.get(GatewayProtocol.SHOULD_RETRY))) {
            return Optional.empty();
        }
        var pause = askedPause(headers, body).orElseGet(() -> Duration.ofMillis(backoff.nextJittered()));
        var patience = hasFallback
                ? limited ? RETRY_TIMEOUT : BEFORE_FALLBACK
                : limited || starting ? RATE_LIMIT_TIMEOUT : RETRY_TIMEOUT;
        return Optional.of(pause).filter(_ -> failing.plus(pause).compareTo(patience) <= 0);
    }

    /** Whether the status says that the provider has too many calls at once, or too many in a minute. */
    static boolean overloaded(int status, String body) {
        return status == TOO_MANY_REQUESTS
                && !List.of(ProviderQuirks.Refusal.QUOTA, ProviderQuirks.Refusal.CONTEXT)
                        .contains(ProviderQuirks.Refusal.of(status, body))
                || status == UNAVAILABLE || status == OVERLOADED;
    }

    /** Whether the time of failing starts again, because the provider is only busy, or because {@link Availability} decides for all calls. */
    boolean waitsForBusyProvider() {
        return !hasFallback && ++busyWaits <= MAX_BUSY_WAITS;
    }

    /** Whether a request that is not repeated goes to the next provider. A wrong request or key does not, so that it gets fixed. */
    boolean fallsBack(int status, String body) {
        var refusal = ProviderQuirks.Refusal.of(status, body);
        return hasFallback && refusal != ProviderQuirks.Refusal.MALFORMED && (status == NO_RESPONSE || status == 408
                || status == TOO_MANY_REQUESTS || status >= 500 || refusal == ProviderQuirks.Refusal.QUOTA);
    }

    /** Whether the status says that the server has failed, and not that it refuses this request. */
    static boolean serverFailed(int status, String body) {
        return (status >= 500 || status == 408)
                && List.of(ProviderQuirks.Refusal.OTHER, ProviderQuirks.Refusal.OVERLOAD)
                        .contains(ProviderQuirks.Refusal.of(status, body));
    }

    /** The pause that the provider asks for in its refusal. */
    static Optional<Duration> askedPause(MultiMap headers, String body) {
        return asked(headers, "retry-after-ms", 1).or(() -> asked(headers, HttpReply.RETRY_AFTER, 1_000))
                .or(() -> askedInBody(body));
    }

    /** Gemini has the pause only in its error, and so has OpenRouter if it has already sent the status 200. */
    private static Optional<Duration> askedInBody(String body) {
        var json = ErrorBodies.parse(body);
        return pause(json.findPath("retryDelay").asText(json.findPath("Retry-After").asText("")).replaceFirst("s$", ""),
                1_000);
    }

    private static Optional<Duration> asked(MultiMap headers, String name, int millis) {
        return pause(headers.get(name), millis);
    }

    private static Optional<Duration> pause(@Nullable String number, int millis) {
        return Optional.ofNullable(number)
                .filter(value -> value.matches("\\d{1,9}(\\.\\d+)?"))
                .map(value -> Duration.ofMillis((long) Math.ceil(Double.parseDouble(value) * millis)))
                .filter(Duration::isPositive);
    }
}
