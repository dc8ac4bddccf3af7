package io.claudeflow.swarm.kit.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RouterTest {
    private final Vertx vertx = Vertx.vertx();
    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();
    private final ProblemMapper problems = new ProblemMapper("the test", Map.of());
    private final Router<String> router = new Router<>(Map.of("GET /v1/a", "list", "POST /v1/a", "add",
            "GET /v1/a/{id}", "read", "PUT /v1/a/{id}/b.c", "write"));
    private final HttpServer server = vertx.createHttpServer().requestHandler(request -> {
        HttpReply reply;
        try {
            reply = HttpReply.of(200, "text/plain", Buffer.buffer(router.match(request).toString()));
        } catch (RuntimeException e) {
            reply = HttpReply.problem(problems.of(e));
        }
        reply.send(request);
    });

    @BeforeEach
    void start() throws Exception {
        server.listen(0, "127.0.0.1").await(60, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() throws Exception {
        vertx.close().await(60, TimeUnit.SECONDS);
    }

    @Test
    void methodAndPathHaveAnEndpoint() throws Exception {
        assertEquals("Match[endpoint=add, parameters=[]]", ask("POST", "/v1/a").body());
        assertEquals("Match[endpoint=read, parameters=[x+/y]]", ask("GET", "/v1/a/x+%2Fy").body());
        assertEquals("Match[endpoint=write, parameters=[x]]", ask("PUT", "/v1/a/x/b.c").body());
    }

    @Test
    void whatThereIsIsSaidToWhoAsksForSomethingElse() throws Exception {
        for (var path : new String[]{"/v1/a/", "/v1/a/x/bbc", "/v1/a/x/y"}) {
            var unknown = ask("GET", path);
            assertEquals(404, unknown.statusCode());
            assertEquals("nothing at " + path + "; there are /v1/a, /v1/a/{id}, /v1/a/{id}/b.c", detail(unknown));
        }
        var refused = ask("DELETE", "/v1/a");
        assertEquals(405, refused.statusCode());
        assertEquals("/v1/a takes GET, POST", detail(refused));
        assertEquals("GET, POST", refused.headers().firstValue("Allow").orElse(""));
    }

    private HttpResponse<String> ask(String method, String path) throws Exception {
        return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.actualPort() + path))
                .method(method, BodyPublishers.noBody())
                .build(), BodyHandlers.ofString());
    }

    private static String detail(HttpResponse<String> problem) {
        return problem.body().replaceFirst(".*\"detail\":\"([^\"]*)\".*", "$1");
    }
}
