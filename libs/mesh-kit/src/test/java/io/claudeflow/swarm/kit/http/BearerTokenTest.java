package io.claudeflow.swarm.kit.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class BearerTokenTest {
    private HttpServer server;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        server = vertx.createHttpServer()
                .requestHandler(
                        request -> HttpReply
                                .of(200, "text/plain", Buffer.buffer("<" + BearerToken.of(request.headers()) + ">"))
                                .send(request));
        server.listen(0, "127.0.0.1").await();
    }

    @Test
    void aSchemeIsComparedWithoutRegardToCaseAndBlanksAreNoToken() throws IOException {
        assertEquals("<abc>", token("Authorization: Bearer abc"));
        assertEquals("<aBc>", token("authorization: bEARER   aBc "));
        assertEquals("<null>", token("Authorization: Bearer "), "blanks at its end are no part of a header");
        assertEquals("<null>", token("Authorization: Basic abc"));
        assertEquals("<null>", token("Accept: */*"));
    }

    private String token(String header) throws IOException {
        try (var socket = new Socket("127.0.0.1", server.actualPort())) {
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n" + header + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            var answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return answer.substring(answer.indexOf("\r\n\r\n") + 4);
        }
    }
}
