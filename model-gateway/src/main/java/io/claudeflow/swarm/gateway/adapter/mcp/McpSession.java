package io.claudeflow.swarm.gateway.adapter.mcp;

import io.claudeflow.swarm.gateway.port.ToolServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A client for one revision of the protocol. Its methods block, and throw the SDK's exceptions. */
interface McpSession extends AutoCloseable {
    /** The limit for one request, which may be a tool that works for minutes. */
    Duration TIMEOUT = Duration.ofMinutes(10);
    Duration CONNECT = Duration.ofSeconds(10);

    List<ToolServer.Tool> tools();

    /** Returns the SDK's result, whose JSON is the same in both revisions. */
    Object call(String tool, Map<String, Object> arguments);

    @Override
    void close();
}
