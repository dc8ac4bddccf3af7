package io.claudeflow.swarm.kit.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.http.BodyReader.Refusal;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class BodyReaderTest {
    private static final Refusal PLAIN = (length, most) -> "the body has " + length + " bytes or more, allowed are "
            + most;
    private static final Refusal EARLY = new Refusal() {
        @Override
        public String tooLarge(long length, int most) {
            return "too long";
        }

        @Override
        public boolean atOnce() {
            return true;
        }
    };

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();
    private final ProblemMapper problems = new ProblemMapper("the test", Map.of());
    private BodyReader bodies;
    /** The work on each body goes on until the test ends it. */
    private final Promise<Void> work = Promise.promise();
    private HttpServer server;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        bodies = new BodyReader(vertx, 10, Duration.ofSeconds(10));
        server = vertx.createHttpServer().requestHandler(request -> {
            if ("/release".equals(request.path())) {
                work.complete();
            }
            bodies.read(request, 8, "/early".equals(request.path()) ? EARLY : PLAIN, body -> {
                HttpReply.of(200, "text/plain", body).send(request);
                return work.future();
            }).onFailure(cause -> HttpReply.problem(problems.of(cause)).send(request));
        });
        server.listen(0, "127.0.0.1").await();
    }

    @Test
    void oneBodyAndAllTogetherHaveABound() throws Exception {
        assertEquals("200 12345678", post("/", "12345678"));
        assertEquals("413 the body has 9 bytes or more, allowed are 8", post("/", "123456789"));
        assertEquals("200 12", post("/", "12"));
        assertEquals("503 too many bodies are on their way: send it again later", post("/", "3"));
        assertEquals("200 12345678", post("/release", "12345678"));
    }

    @Test
    void whatIsTooLongMayBeSaidAtOnceAndTheConnectionGoesOn() throws Exception {
        try (var socket = new Socket("127.0.0.1", server.actualPort())) {
            socket.setSoTimeout(60_000);
            var out = socket.getOutputStream();
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            int much = 20 << 20;
            out.write(("POST /early HTTP/1.1\r\nHost: a\r\nContent-Length: " + much + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            assertEquals("HTTP/1.1 413 Request Entity Too Large", in.readLine());
            out.write(new byte[much]);
            out.write(
                    "POST /early HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertTrue(in.lines().anyMatch(line -> line.endsWith("HTTP/1.1 200 OK")));
        }
    }

    private String post(String path, String body) throws Exception {
        var answer = client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.actualPort() + path))
                .POST(BodyPublishers.ofString(body))
                .build(), BodyHandlers.ofString());
        return answer.statusCode() + " "
                + answer.body().replaceFirst(".*\"detail\":\"([^\"]*)\".*", "$1");
    }
}
