package io.claudeflow.swarm.cli.mcp;

import io.claudeflow.swarm.kit.release.Release;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import io.modelcontextprotocol.modern.server.transport.StdioMcpTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The server for the revision 2026-07-28, which has no session. */
record StatelessServer(McpServers calls, List<McpSchema.Tool> tools) implements McpSyncToolRepository {
    static void start(McpServers calls, InputStream in, OutputStream out) throws IOException {
        var server = McpServer.builder()
                .serverInfo(McpSchema.Implementation.builder(McpServers.NAME, Release.VERSION).build())
                .instructions(McpServers.INSTRUCTIONS)
                .feature(
                        ToolsFeature.ofSync(new StatelessServer(calls, McpServers.definitions(McpSchema.Tool[].class))))
                .build();
        var _ = new StdioMcpTransport(server, McpServers.MAPPER, in, out).start().subscribe();
    }

    @Override
    public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
        return ToolsPage.of(tools);
    }

    @Override
    public @Nullable McpSyncTool find(McpRequestContext context, String name) {
        return tools.stream()
                .filter(tool -> tool.name().equals(name))
                .findFirst()
                .map(tool -> McpSyncTool.of(tool,
                        (_, request) -> McpSyncResponse
                                .result(calls.call(name, request.arguments(), McpSchema.CallToolResult.class))))
                .orElse(null);
    }
}
