package io.claudeflow.swarm.cli.mcp;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.release.Release;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.transport.StdioServerTransportProvider;
import io.modelcontextprotocol.spec.McpSchema;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** Serves the tools in the revision of the protocol that the client's first message shows. The SDK has a server for each. */
final class McpServers {
    static final String NAME = "swarm";
    static final String INSTRUCTIONS = "Hands long or parallel work to a swarm of agents. Use fix to turn a failing test into a checked patch, and extract to turn documents into a checked table. Tasks survive restarts. Only fix with apply and extract with output change the project's files.";

    private static final ObjectMapper JSON = new ObjectMapper();
    static final McpJsonMapper MAPPER = new JacksonMcpJsonMapper(JSON);

    private final SwarmTools tools;
    private final Cancellations cancellations = new Cancellations();

    McpServers(SwarmTools tools) {
        this.tools = tools;
    }

    /** Returns when the input ends. */
    public void serve(InputStream input, OutputStream out) throws IOException, InterruptedException {
        var in = cancellations.watch(input);
        var first = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            first.write(next);
        }
        first.write('\n');
        var ended = new CountDownLatch(1);
        var end = new InputStream() {
            @Override
            public int read() {
                ended.countDown();
                return -1;
            }
        };
        var messages = new SequenceInputStream(
                Collections.enumeration(List.of(new ByteArrayInputStream(first.toByteArray()), in, end)));
        if (method(first.toByteArray()).matches("initialize|ping")) {
            serveSession(messages, out);
        } else {
            StatelessServer.start(this, messages, out);
        }
        ended.await();
    }

    private static String method(byte[] message) {
        try {
            return JSON.readTree(message).path("method").asText();
        } catch (IOException e) {
            // The server answers it with an error.
            return "";
        }
    }

    /** The revisions up to 2025-11-25. */
    private void serveSession(InputStream in, OutputStream out) throws IOException {
        var server = McpServer.sync(new StdioServerTransportProvider(MAPPER, in, out))
                .serverInfo(NAME, Release.VERSION)
                .instructions(INSTRUCTIONS)
                .capabilities(McpSchema.ServerCapabilities.builder().tools(false).build())
                .validateToolInputs(true);
        for (var tool : definitions(McpSchema.Tool[].class)) {
            server.toolCall(tool,
                    (_, request) -> call(tool.name(), request.arguments(), McpSchema.CallToolResult.class));
        }
        server.build();
    }

    static <T> List<T> definitions(Class<T[]> type) throws IOException {
        try (var in = McpServers.class.getResourceAsStream("tools.json")) {
            return List.of(JSON.readValue(in, type));
        }
    }

    <T> T call(String tool, @Nullable Map<String, Object> arguments, Class<T> type) {
        ObjectNode json = arguments == null ? JSON.createObjectNode() : JSON.valueToTree(arguments);
        return JSON.convertValue(cancellations.run(tool, json, cancelled -> tools.call(tool, json, cancelled)), type);
    }
}
