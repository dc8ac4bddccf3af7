package io.claudeflow.swarm.kit.http;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.kit.trace.Tracer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A router with all shared handlers. The requests are written by hand, because clients refuse to send some of them. */
@ExtendWith(VertxExtension.class)
class RoutesTest {
    private final List<String> spans = new CopyOnWriteArrayList<>();
    private int port;

    @BeforeEach
    void start(Vertx vertx) {
        var router = Router.router(vertx);
        var token = TokenHandler.of(text -> "owner of " + text);
        for (var name : List.of("GET /v1/a", "POST /v1/a", "GET /v1/a/{id}", "PUT /v1/a/{id}/b.c")) {
            Routes.add(router, name)
                    .respond(routing -> routing
                            .end(name + " " + routing.pathParams() + " " + QueryParameters.of(routing).names()));
        }
        Routes.add(router, "POST /v1/secret")
                .handler(new TracingHandler(new Recorder(), _ -> "secret"))
                .handler(token)
                .handler(new BodyReader(vertx, 100, Duration.ofMinutes(1)).handler(4,
                        (routing, body) -> routing
                                .end(token.caller(routing) + " " + Integer.parseInt(body.toString()))));
        Routes.refuseOthers(router);
        var problems = new ProblemMapper("the test", Map.of());
        ProblemHandler.install(router, (_, cause) -> HttpReply.problem(problems.of(cause)));
        port = vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await().actualPort();
    }

    @Test
    void methodAndPathHaveAnEndpoint() throws IOException {
        assertEquals("200 POST /v1/a {} []", ask("POST /v1/a"));
        assertEquals("200 GET /v1/a/{id} {id=x+/y} [q]", ask("GET /v1/a/x+%2Fy?q=1"));
        assertEquals("200 GET /v1/a/{id} {id=..} []", ask("GET /v1/a/%2e%2e"));
        assertEquals("200 PUT /v1/a/{id}/b.c {id=x} []", ask("PUT /v1/a/x/b.c"));
    }

    @Test
    void aClientThatAsksForSomethingElseLearnsWhatThereIs() throws IOException {
        for (var path : List.of("/v1/a/", "/v1/a/x/", "/v1/a/x/bbc", "/v1/a/x/y", "/v1//a", "/v1/b/../a")) {
            assertEquals("404 nothing at " + path + "; there are /v1/a, /v1/a/{id}, /v1/a/{id}/b.c, /v1/secret",
                    ask("GET " + path));
        }
        assertEquals("405 /v1/a takes GET, POST", ask("DELETE /v1/a"));
        assertTrue(send("DELETE /v1/a HTTP/1.1\r\nHost: a\r\n", "").contains("Allow: GET, POST\r\n"));
    }

    @Test
    void whatTheRouterRefusesByItselfIsAProblemToo() throws IOException {
        assertEquals("400 path: is not percent-encoded: /v1/a/%zz", ask("GET /v1/a/%zz"));
        assertTrue(ask("GET /v1/a/x?q=%zz").startsWith("400 query: is not percent-encoded: "));
        assertTrue(ask("GET /v1/a?q=%zz").startsWith("400 query: is not percent-encoded: "));
        assertEquals("404 nothing at *; a path begins with a slash", ask("OPTIONS *"));
        assertEquals("400 request: For HTTP/1.x requests, the 'Host' header is required",
                brief(send("GET /v1/a HTTP/1.1\r\n", "")));
    }

    @Test
    void theTokenIsCheckedBeforeTheBodyAndOnlyADefectFailsTheSpan() throws IOException {
        var anonymous = "POST /v1/secret HTTP/1.1\r\nHost: a\r\n";
        var traced = anonymous + "Authorization: Bearer t\r\ntraceparent: " + TraceContext.root().header() + "\r\n";

        assertTrue(brief(send(anonymous, "12345")).startsWith("401 Authorization: is missing"));
        assertEquals("200 owner of t 12", brief(send(traced, "12")));
        assertEquals("413 the body has 5 bytes or more, allowed are 4", brief(send(traced, "12345")));
        assertEquals("500 a defect of the test: NumberFormatException", brief(send(traced, "x")));

        await().until(() -> spans.equals(List.of("secret", "secret", "secret failed with status 500")));
    }

    private String ask(String methodAndPath) throws IOException {
        return brief(send(methodAndPath + " HTTP/1.1\r\nHost: a\r\n", ""));
    }

    private String send(String head, String body) throws IOException {
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write((head + "Connection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The status, and the body or the detail of its problem. */
    private static String brief(String response) {
        return response.substring(9, 13)
                + response.substring(response.indexOf("\r\n\r\n") + 4)
                        .replaceFirst(".*\"detail\":\"([^\"]*)\",\"code.*", "$1");
    }

    private final class Recorder implements Tracer {
        @Override
        public Span start(String name, TraceContext parent, Map<String, String> attributes) {
            return new Span() {
                @Override
                public TraceContext context() {
                    return parent;
                }

                @Override
                public void end() {
                    spans.add(name);
                }

                @Override
                public void fail(String reason) {
                    spans.add(name + " failed with " + reason);
                }
            };
        }

        @Override
        public Future<Void> close() {
            return Future.succeededFuture();
        }
    }
}
