package io.claudeflow.swarm.gateway.port;

import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import java.util.List;
import java.util.Map;

/** An MCP server. Its methods block, and throw a SwarmException with the code UpstreamFailed. Any thread. */
public interface ToolServer extends AutoCloseable {
    /** A tool as its server describes it. */
    record Tool(String name, String description, Map<String, Object> schema) {}

    List<Tool> tools();

    GatewayProtocol.ToolResult call(String tool, Map<String, Object> arguments);

    @Override
    void close();
}
