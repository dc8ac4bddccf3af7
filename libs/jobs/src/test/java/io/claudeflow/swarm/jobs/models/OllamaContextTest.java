package io.claudeflow.swarm.jobs.models;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OllamaContextTest {
    @Test
    void theModelIsLoadedOnceToLearnItsContext() throws IOException {
        var loads = new AtomicInteger();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/generate", exchange -> {
            try (exchange) {
                boolean known = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                        .contains("qwen3");
                loads.addAndGet(known ? 1 : 0);
                exchange.sendResponseHeaders(known ? 200 : 404, -1);
            }
        });
        server.createContext("/api/ps", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(("{\"models\": [{\"name\": \"qwen3:32b\", \"context_length\": 8192}"
                                + (loads.get() > 0 ? ", {\"name\": \"qwen3:latest\", \"context_length\": 32768}" : "")
                                + "]}").getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            var endpoint = "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";

            assertEquals(Optional.of(32_768), OllamaContext.ask(endpoint, "qwen3"));
            assertEquals(Optional.of(8_192), OllamaContext.ask(endpoint, "qwen3:32b"));
            assertEquals(Optional.empty(), OllamaContext.ask(endpoint, "missing"));
            assertEquals(1, loads.get());
        } finally {
            server.stop(0);
        }
    }
}
