package io.claudeflow.swarm.gateway.adapter.mcp;

import io.claudeflow.swarm.gateway.port.ToolServer;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.spec.McpSchema;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Speaks the revision 2025-11-25 and earlier ones, which begin with a handshake. The SDK repeats it when the server forgets the session. */
final class InitializedSession implements McpSession {
    private final McpSyncClient client;

    /** @param token returns the bearer token, or null */
    InitializedSession(String url, Outbound outbound, McpJsonMapper json, Supplier<@Nullable String> token) {
        var transport = HttpClientStreamableHttpTransport.builder(url)
                .endpoint(url)
                .jsonMapper(json)
                .customizeClient(client -> outbound.configure(client, URI.create(url)))
                .connectTimeout(CONNECT)
                .httpRequestCustomizer((request, _, _, _, _) -> Optional.ofNullable(token.get())
                        .ifPresent(value -> request.header("Authorization", "Bearer " + value)))
                .build();
        client = McpClient.sync(transport).requestTimeout(TIMEOUT).initializationTimeout(CONNECT).build();
    }

    @Override
    public List<ToolServer.Tool> tools() {
        return client.listTools()
                .tools()
                .stream()
                .map(tool -> new ToolServer.Tool(tool.name(), Objects.toString(tool.description(), ""),
                        tool.inputSchema()))
                .toList();
    }

    @Override
    public Object call(String tool, Map<String, Object> arguments) {
        try {
            var _ = client.ping();
        } catch (RuntimeException e) {
            // An expired session ends all open requests with one error, so a call could not tell whether its tool has run. Now there is a new one.
        }
        return client.callTool(McpSchema.CallToolRequest.builder(tool).arguments(arguments).build());
    }

    @Override
    public void close() {
        client.close();
    }
}
