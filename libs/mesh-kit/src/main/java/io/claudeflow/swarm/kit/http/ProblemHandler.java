package io.claudeflow.swarm.kit.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.util.Objects;
import java.util.function.BiFunction;

/** Answers the failed requests of a router, also those that vertx-web refuses by itself. */
public final class ProblemHandler implements Handler<RoutingContext> {
    private final BiFunction<HttpServerRequest, Throwable, HttpReply> reply;

    private ProblemHandler(BiFunction<HttpServerRequest, Throwable, HttpReply> reply) {
        this.reply = reply;
    }

    /** @param reply the API's response to a failure, usually {@link HttpReply#problem} of what its {@link ProblemMapper} says */
    public static void install(Router router, BiFunction<HttpServerRequest, Throwable, HttpReply> reply) {
        var problems = new ProblemHandler(reply);
        router.route().failureHandler(problems);
        router.errorHandler(400, routing -> problems.answer(routing.request(), undecodable(routing)));
    }

    @Override
    public void handle(RoutingContext routing) {
        answer(routing.request(), switch (routing.statusCode()) {
            case 400 -> new UnreadableRequestException("request", String.valueOf(failure(routing).getMessage()));
            case 404 -> new SwarmException(ErrorCode.NOT_FOUND,
                    "nothing at " + routing.request().path() + "; a path begins with a slash");
            default -> failure(routing);
        });
    }

    /** A handler can fail a request with a status alone. */
    private static Throwable failure(RoutingContext routing) {
        return Objects.requireNonNullElseGet(routing.failure(), () -> new HttpException(routing.statusCode()));
    }

    /** After the headers no error can be sent: the client has disconnected during the response. */
    private void answer(HttpServerRequest request, Throwable cause) {
        if (!request.response().headWritten()) {
            reply.apply(request, cause).send(request);
        }
    }

    /** The router decodes both the path and the query when it matches a route with parameters. */
    private static UnreadableRequestException undecodable(RoutingContext routing) {
        try {
            var _ = QueryParameters.of(routing);
            return new UnreadableRequestException("path", "is not percent-encoded: " + routing.request().path());
        } catch (UnreadableRequestException query) {
            return query;
        }
    }
}
