package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.kit.text.LikelySecrets;
import io.claudeflow.swarm.kit.text.ShortText;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends requests with a token. It keeps the token within the request's origin and out of messages, and obeys rate limits. */
final class TokenClient {
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 307, 308);
    private static final int MAX_REDIRECTS = 5;
    private static final int MAX_QUOTED_CHARS = 500;
    /** GitHub asks for this delay after a secondary limit without Retry-After. */
    private static final Duration DEFAULT_LIMIT_DELAY = Duration.ofMinutes(1);

    private final HttpTransport transport;
    private final Account account;
    private final String token;
    private final String basic;

    TokenClient(HttpTransport transport, Account account, String username, String token) {
        this.transport = transport;
        this.account = account;
        this.token = token;
        this.basic = Base64.getEncoder().encodeToString((username + ":" + token).getBytes(UTF_8));
    }

    /** GitHub tells the kinds of its tokens by their beginning. */
    boolean tokenBeginsWith(String prefix) {
        return token.startsWith(prefix);
    }

    Account account() {
        return account;
    }

    Reply sendToApi(HttpRequest.Builder request) {
        return send(request.header("Authorization", "Bearer " + token), null);
    }

    Reply sendToApi(HttpRequest.Builder request, OutputStream download) {
        return send(request.header("Authorization", "Bearer " + token), download);
    }

    /** Returns a redirect instead of following it. */
    Reply sendToApiOnce(HttpRequest.Builder request, OutputStream download) {
        return sendOnce(request.header("Authorization", "Bearer " + token).build(), download);
    }

    /** For the target of a redirect, whose answer says nothing about the token's rate limit. */
    Reply sendWithoutToken(HttpRequest.Builder request, OutputStream download) {
        return transport.send(request.build(), download);
    }

    /** Masks the token, and what looks like any other secret. */
    LikelySecrets secrets() {
        return new LikelySecrets(token);
    }

    Reply sendToGit(HttpRequest.Builder request, OutputStream download) {
        return send(request.header("Authorization", "Basic " + basic), download);
    }

    private Reply send(HttpRequest.Builder builder, @Nullable OutputStream download) {
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            var request = builder.build();
            var reply = sendOnce(request, download);
            var location = reply.header("location");
            if (!REDIRECTS.contains(reply.status()) || location.isEmpty()) {
                return reply;
            }
            builder.uri(redirectTarget(request.uri(), location.get()));
        }
        throw ForgeException.refused(builder.build().uri().getHost() + " redirects more than " + MAX_REDIRECTS
                + " times; check the repository's address");
    }

    private Reply sendOnce(HttpRequest request, @Nullable OutputStream download) {
        var pause = account.remainingPause();
        if (pause.isPositive()) {
            throw rateLimited(request.uri(), pause);
        }
        var reply = transport.send(request, download);
        checkAvailable(reply);
        return reply;
    }

    private URI redirectTarget(URI from, String location) {
        try {
            var target = from.resolve(new URI(location));
            var origin = RepositoryUrl.originOf(target);
            if (!origin.equals(RepositoryUrl.originOf(from))) {
                throw ForgeException.refused(RepositoryUrl.originOf(from) + " redirects to " + quote(origin)
                        + ", which does not get the token; if the repository has moved, use its new address");
            }
            return target;
        } catch (URISyntaxException e) {
            throw ForgeException.refused(from.getHost() + " redirects to an invalid address");
        }
    }

    private void checkAvailable(Reply reply) {
        var delay = reply.requestedDelay();
        if (reply.status() == 429 || reply.status() == 403
                && (delay.isPositive() || reply.explanation().toLowerCase(Locale.ROOT).contains("rate limit"))) {
            throw limitReached(reply);
        }
        if (reply.status() >= 500 || reply.status() == 408) {
            throw ForgeException.unavailable(describe(reply), delay);
        }
        // The last request that the limit allows succeeds, and already says when the next one is allowed.
        account.pause(delay);
    }

    /** Pauses all requests with this token. */
    ForgeException limitReached(Reply reply) {
        var delay = reply.requestedDelay().isPositive() ? reply.requestedDelay() : DEFAULT_LIMIT_DELAY;
        account.pause(delay);
        return rateLimited(reply.uri(), delay);
    }

    private static ForgeException rateLimited(URI target, Duration delay) {
        return ForgeException.unavailable("the token has reached the rate limit of " + target.getHost(), delay);
    }

    /** @param right what the token needs for the request */
    ForgeException refusal(Reply reply, String right) {
        if (reply.explanation().contains("GitHub Actions is not permitted to create or approve pull requests")) {
            return ForgeException.refused(describe(reply)
                    + "; turn on 'Allow GitHub Actions to create and approve pull requests' under Actions, General"
                    + " in the settings of the repository and of its organisation, or use another token");
        }
        return ForgeException.refused(describe(reply) + switch (reply.status()) {
            case 401 -> "; check that the token in the Secret is valid, and has " + right;
            case 403 -> "; the token needs " + right;
            case 404 -> "; check the address, that the repository is not empty, and that the token has " + right;
            default -> "";
        });
    }

    private String describe(Reply reply) {
        var explanation = quote(reply.explanation());
        return reply.uri().getHost() + " answers " + reply.status() + " for " + quote(reply.uri().getPath())
                + (explanation.isEmpty() ? "" : " (" + explanation + ")");
    }

    /** A server's text as one short line without the token. */
    String quote(String text) {
        var line = text.replace(basic, "****").replace(token, "****").replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
        return ShortText.of(line, MAX_QUOTED_CHARS);
    }
}
