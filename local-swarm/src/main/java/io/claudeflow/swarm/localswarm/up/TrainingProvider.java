package io.claudeflow.swarm.localswarm.up;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** A scripted language model on the loopback interface, with which {@link TrainingSwarm} runs the two jobs. */
final class TrainingProvider implements AutoCloseable {
    private static final String TOOL_CALL = """
            "tool_calls": [{"id": "1", "type": "function", "function": {"name": "shell", "arguments": "{\\"command\\": \\"echo paid >>invoice.txt\\"}"}}]""";
    private static final String ANSWER = """
            "content": "{\\"seller\\": \\"Acme\\", \\"number\\": \\"A-12\\", \\"date\\": \\"2030-01-12\\", \\"amount\\": 12}"\
            """;

    private final HttpServer server;

    TrainingProvider() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/",
                TrainingProvider::answer);
        server.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            var body = """
                    {"data": [{"id": "training"}], "choices": [{"message": {"role": "assistant", %s}, "finish_reason": "stop"}],
                     "usage": {"prompt_tokens": %s, "completion_tokens": 1}}"""
                    .formatted(request.contains("\"shell\"") && !request.contains("tool_call_id") ? TOOL_CALL : ANSWER,
                            request.length())
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
