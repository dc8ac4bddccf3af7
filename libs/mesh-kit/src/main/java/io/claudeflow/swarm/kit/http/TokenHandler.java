package io.claudeflow.swarm.kit.http;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.function.Function;

/**
 * Authenticates a request by its bearer token, and keeps the caller for the next handlers of the route.
 *
 * @param <C> the service's type of callers
 */
public final class TokenHandler<C> implements Handler<RoutingContext> {
    private static final String CALLER = "swarm.caller";

    private final Function<HttpServerRequest, C> authentication;

    private TokenHandler(Function<HttpServerRequest, C> authentication) {
        this.authentication = authentication;
    }

    /** @param verifier returns the owner of a token, or throws a SwarmException; a request without a token fails before it is asked */
    public static <C> TokenHandler<C> of(Function<String, C> verifier) {
        return new TokenHandler<>(request -> verifier.apply(BearerToken.require(request.headers())));
    }

    /** For tokens that {@code swarm token} does not print. The verifier gets a missing token as an empty one, and words the error. */
    public static <C> TokenHandler<C> ofOwnTokens(Function<String, C> verifier) {
        return new TokenHandler<>(
                request -> verifier.apply(Objects.requireNonNullElse(BearerToken.of(request.headers()), "")));
    }

    @Override
    public void handle(RoutingContext routing) {
        routing.put(CALLER, authentication.apply(routing.request())).next();
    }

    /** The caller of a request that has passed this handler. */
    public C caller(RoutingContext routing) {
        return Objects.requireNonNull(routing.get(CALLER), "the route has no TokenHandler");
    }
}
