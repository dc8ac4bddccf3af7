package io.claudeflow.swarm.kit.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.claudeflow.swarm.kit.bus.Json;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A complete response. */
public record HttpReply(int status, Map<String, String> headers, Buffer body) {
    public static final String CONTENT_TYPE = "Content-Type";
    public static final String RETRY_AFTER = "Retry-After";

    private static final Logger LOG = LoggerFactory.getLogger(HttpReply.class);
    private static final String SECOND = "1";

    public HttpReply {
        headers = Map.copyOf(headers);
    }

    public static HttpReply json(int status, Object body) {
        return of(status, "application/json", buffer(body));
    }

    public static HttpReply of(int status, String type, Buffer body) {
        return new HttpReply(status, Map.of(CONTENT_TYPE, type), body);
    }

    /** An error response, with WWW-Authenticate for status 401 and Retry-After for 503. */
    public static HttpReply problem(ProblemDetails problem) {
        var reply = of(problem.status(), ProblemDetails.MEDIA_TYPE, buffer(problem));
        if (problem.status() == 401) {
            return reply.with("WWW-Authenticate", "Bearer");
        }
        return problem.status() == 503 ? reply.with(RETRY_AFTER, SECOND) : reply;
    }

    /** The same with one more header. */
    public HttpReply with(String header, String value) {
        var more = new HashMap<>(headers);
        more.put(header, value);
        return new HttpReply(status, more, body);
    }

    /** Sends the reply when it is there, or passes its failure to the router's {@link ProblemHandler}. */
    public static void send(RoutingContext routing, Future<HttpReply> reply) {
        reply.onComplete(ready -> ready.send(routing.request()), routing::fail);
    }

    /** Sends the response, unless one was already sent or the connection is closed. */
    public void send(HttpServerRequest request) {
        var response = request.response();
        if (response.ended() || response.closed()) {
            return;
        }
        response.setStatusCode(status).putHeader("Cache-Control", "no-store");
        headers.forEach(response::putHeader);
        response.end(body)
                .onFailure(cause -> LOG.atDebug()
                        .addKeyValue("path", request.path())
                        .setCause(cause)
                        .log("answer not sent"));
    }

    private static Buffer buffer(Object body) {
        try {
            return Buffer.buffer(Json.MAPPER.writeValueAsBytes(body));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("no JSON for " + body.getClass().getSimpleName(), e);
        }
    }
}
