package io.claudeflow.swarm.gateway.adapter.mcp;

import io.claudeflow.swarm.gateway.port.ToolServer;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.client.McpClient;
import io.modelcontextprotocol.modern.client.McpSyncClient;
import io.modelcontextprotocol.modern.client.transport.HttpClientMcpTransport;
import io.modelcontextprotocol.modern.client.transport.McpHttpRequestCustomizer;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Speaks the revision 2026-07-28, which has no handshake. */
final class StatelessSession implements McpSession {
    private final McpSyncClient client;

    /** @param token returns the bearer token, or null */
    StatelessSession(String url, Outbound outbound, McpJsonMapper json, Supplier<@Nullable String> token) {
        var transport = HttpClientMcpTransport.builder(url)
                .jsonMapper(json)
                .customizeClient(client -> outbound.configure(client, URI.create(url)))
                .connectTimeout(CONNECT)
                .requestCustomizer(McpHttpRequestCustomizer.fromSync((_, headers, _) -> Optional.ofNullable(token.get())
                        .ifPresent(value -> headers.set("Authorization", "Bearer " + value))))
                .build();
        client = McpClient.sync(transport)
                .clientInfo(McpSchema.Implementation.builder("swarm", "1").build())
                .roundTimeout(TIMEOUT)
                .build();
    }

    @Override
    public List<ToolServer.Tool> tools() {
        return client.listTools()
                .skipCache()
                .callTimeout(CONNECT.multipliedBy(3))
                .list()
                .tools()
                .stream()
                .map(tool -> new ToolServer.Tool(tool.name(), Objects.toString(tool.description(), ""),
                        tool.inputSchema()))
                .toList();
    }

    @Override
    public Object call(String tool, Map<String, Object> arguments) {
        return client.tool(tool).arguments(arguments).call();
    }

    @Override
    public void close() {
        // There is no session to end.
    }
}
