package io.claudeflow.swarm.gateway.adapter.mcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.gateway.port.ToolServer;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** With a server of the revision 2025-11-25. LlmClientsIT has the official servers of both revisions. */
class McpToolServerTest {
    private final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final McpToolServer server;
    private volatile String session = "first";
    private volatile String result = "";

    McpToolServerTest() throws IOException {
        http.createContext("/mcp", exchange -> {
            try (exchange) {
                serve(exchange);
            }
        });
        http.start();
        var url = "http://127.0.0.1:" + http.getAddress().getPort() + "/mcp";
        server = new McpToolServer(
                new GatewayConfig.ToolServer("docs", url, null, null, List.of("read"), List.of("read")),
                Outbound.DIRECT,
                () -> "hush", text -> text.replace("hush", "***"));
    }

    @AfterEach
    void stop() {
        server.close();
        http.stop(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        var request = Json.MAPPER.readTree(exchange.getRequestBody());
        var method = request.path("method").asText();
        var named = exchange.getRequestHeaders().getFirst("Mcp-Session-Id");
        if (!request.has("id")) {
            exchange.sendResponseHeaders(method.isEmpty() ? 405 : 202, -1);
            return;
        }
        if (request.at("/params/name").asText().equals("read")) {
            session = "after the ping";
        }
        if (!method.equals("initialize") && !session.equals(named)) {
            exchange.sendResponseHeaders(named == null ? 400 : 404, -1);
            return;
        }
        var answer = switch (method) {
            case "initialize" ->
                "{'protocolVersion': '2025-11-25', 'capabilities': {'tools': {}}, 'serverInfo': {'name': 'docs', 'version': '1'}}";
            case "ping" -> "{}";
            case "tools/list" -> "{'tools': [{'name': 'search', 'inputSchema': {'type': 'object'}}]}";
            default -> {
                calls.add(
                        exchange.getRequestHeaders().getFirst("Authorization") + " " + request.at("/params/arguments"));
                yield result;
            }
        };
        exchange.getResponseHeaders()
                .putAll(Map.of("Content-Type", List.of("application/json"), "Mcp-Session-Id", List.of(session)));
        exchange.sendResponseHeaders(answer.isEmpty() ? 500 : 200, 0);
        exchange.getResponseBody()
                .write(("{'jsonrpc': '2.0', 'id': " + request.path("id") + ", 'result': " + answer + "}")
                        .replace('\'', '"')
                        .getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aCallHasTheTokenAndItsResultDoesNot() {
        result = "{'isError': true, 'content': [{'type': 'text', 'text': 'not with hush'}, {'type': 'image', 'data': '', 'mimeType': 'image/png'}]}";

        assertEquals(List.of(new ToolServer.Tool("search", "", Map.of("type", "object"))), server.tools());
        assertEquals(
                new GatewayProtocol.ToolResult("not with ***\n[content of the type image/png is left out]", true, true),
                server.call("search", Map.of("for", "raft")));
        assertEquals(List.of("Bearer hush {\"for\":\"raft\"}"), calls);
    }

    @Test
    void aCallThatFailsIsNotRepeated() {
        var error = assertThrows(SwarmException.class, () -> server.call("search", Map.of()));

        assertTrue(String.valueOf(error.getMessage()).contains("may or may not have had an effect"), error::toString);
        assertEquals(1, calls.size());
    }

    @Test
    void aServerThatIsDownIsNamed() {
        http.stop(0);

        var error = assertThrows(SwarmException.class, server::tools);
        assertTrue(
                String.valueOf(error.getMessage())
                        .startsWith("the MCP server docs does not list its tools: no connection to http"),
                error::toString);
    }

    @Test
    void structuredContentAndLinksReachTheModelOnce() {
        result = "{'content': [{'type': 'text', 'text': '1 hit'}, {'type': 'resource_link', 'name': 'raft', 'uri': 'docs://1'}], 'structuredContent': {'id': 7}}";
        assertEquals("1 hit\n[link to raft: docs://1]\n{\"id\":7}", server.call("search", Map.of()).text());
        result = "{'content': [{'type': 'text', 'text': '7'}], 'structuredContent': {'result': 7}}";
        assertEquals("7", server.call("search", Map.of()).text());
    }

    @Test
    void anExpiredSessionIsReplaced() {
        result = "{'content': [{'type': 'text', 'text': 'found'}]}";
        var _ = server.tools();
        for (int round = 0; round < 10; round++) {
            session = "round-" + round;
            assertEquals("found", server.call("search", Map.of()).text());
        }
        assertEquals(10, calls.size());
    }

    @Test
    void aRepeatableCallIsSentAgainIfTheSessionEndsJustBeforeIt() {
        result = "{'content': [{'type': 'text', 'text': 'found'}]}";
        assertEquals(new GatewayProtocol.ToolResult("found", false, false), server.call("read", Map.of()));
        assertEquals(1, calls.size());
    }
}
