package io.claudeflow.swarm.client.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryClientTest {
    private final List<String> asked = new ArrayList<>();
    private int status = 200;
    private int busy;
    private String answer = "";
    private HttpServer server;
    private MemoryClient memory;

    MemoryClientTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        memory = new MemoryClient(
                new ServiceClient("memory", Route.to("http://127.0.0.1:" + server.getAddress().getPort()), "secret",
                        ""));
    }

    @BeforeEach
    void serve() {
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void end() {
        memory.close();
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        var headers = exchange.getRequestHeaders();
        asked.add(String.join(" ", exchange.getRequestMethod(), exchange.getRequestURI().getRawPath(),
                String.valueOf(headers.getFirst("Swarm-Ttl")), headers.getFirst("Authorization"),
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
        var bytes = answer.getBytes(StandardCharsets.UTF_8);
        if (busy-- > 0) {
            exchange.getResponseHeaders().set("Retry-After", "0");
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
            return;
        }
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Test
    void keysMayHoldWhatAPathMayNot() throws InterruptedException {
        answer = "42";
        assertEquals("42", new String(memory.get("research/a b/50%?#ü+"), StandardCharsets.UTF_8));
        status = 201;
        assertTrue(memory.put("n/k", "v".getBytes(StandardCharsets.UTF_8), Map.of("Swarm-Ttl", "1h")));
        assertEquals(List.of("GET /v1/memory/research/a%20b/50%25%3F%23%C3%BC%2B null Bearer secret ",
                "PUT /v1/memory/n/k 1h Bearer secret v"), asked);
    }

    @Test
    void whatIsSaidOfAValueIsText() throws InterruptedException {
        assertFalse(memory.put("n/k", "v".getBytes(StandardCharsets.UTF_8), Map.of("Swarm-Ttl", "grün\r\nX: y")));
        var said = "grün  X: y".getBytes(StandardCharsets.UTF_8);
        assertEquals("PUT /v1/memory/n/k " + new String(said, StandardCharsets.ISO_8859_1) + " Bearer secret v",
                asked.getFirst());
    }

    @Test
    void whatPassesIsWaitedFor() throws InterruptedException {
        busy = 2;
        answer = "42";
        assertEquals("42", new String(memory.get("n/k"), StandardCharsets.UTF_8));
        assertEquals(3, asked.size());
    }

    @Test
    void aRefusalIsSaidInTheMemorysWords() {
        status = 404;
        answer = "{\"code\": \"NotFound\", \"detail\": \"there is no entry\"}";
        var refused = assertThrows(SwarmException.class, () -> memory.delete("n/k"));
        assertEquals(ErrorCode.NOT_FOUND, refused.code());
        assertEquals("there is no entry", refused.getMessage());
        status = 507;
        answer = "{\"code\": \"MemoryFull\", \"detail\": \"the memory is full\"}";
        assertEquals("MemoryFull", assertThrows(SwarmException.class, () -> memory.get("n/k")).code().name());
    }

    @Test
    void whoWatchesKnowsWhereToGoOn() throws InterruptedException {
        answer = """
                id: 7-1

                event: resync
                data: {}

                id: 8-1
                event: written
                data: {"key": "a"}

                id: 9-1
                event: deleted
                data: {"key": "b"}

                """;
        var seen = new ArrayList<String>();
        assertEquals("9-1", memory.watch("n", Map.of("prefix", "a b"), MemoryClient.BEGINNING,
                event -> seen.add(event.kind() + event.entry().path("key").asText())));
        assertEquals(List.of("resync", "writtena", "deletedb"), seen);
        assertEquals("8-1", memory.watch("n", Map.of(), "7-1", event -> !event.entry().has("key")));
        assertTrue(asked.getFirst().startsWith("GET /v1/memory/n "), asked::toString);
    }
}
