package io.claudeflow.swarm.gateway.adapter.mcp;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.gateway.port.ToolServer;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An MCP server of either revision. The newer one is tried first, and again after every failure, because the server may have changed. */
public final class McpToolServer implements ToolServer {
    /** How long a list of tools is used again. */
    private static final Duration LISTED = Duration.ofSeconds(10);

    private final GatewayConfig.ToolServer config;
    private final Outbound outbound;
    private final Supplier<@Nullable String> token;
    private final UnaryOperator<String> mask;
    private @Nullable Connection connection;

    private record Connection(McpSession session, List<Tool> tools, long listed) {}

    /**
     * @param token returns the bearer token, or null
     * @param mask hides keys in a text
     */
    public McpToolServer(GatewayConfig.ToolServer config, Outbound outbound, Supplier<@Nullable String> token,
            UnaryOperator<String> mask) {
        this.config = config;
        this.outbound = outbound;
        this.token = token;
        this.mask = mask;
    }

    @Override
    public List<Tool> tools() {
        return connection().tools();
    }

    private synchronized Connection connection() {
        var known = connection;
        if (known != null && System.nanoTime() - known.listed() < LISTED.toNanos()) {
            return known;
        }
        // A missing Secret is reported in its own words.
        var _ = token.get();
        var json = new JacksonMcpJsonMapper(new ObjectMapper());
        var candidates = new ArrayList<Supplier<McpSession>>(
                List.of(() -> new StatelessSession(config.url(), outbound, json, token),
                        () -> new InitializedSession(config.url(), outbound, json, token)));
        if (known != null) {
            candidates.addFirst(known::session);
        }
        connection = null;
        var failures = new LinkedHashSet<String>();
        for (var candidate : candidates) {
            var session = candidate.get();
            try {
                var listed = new Connection(session, session.tools(), System.nanoTime());
                connection = listed;
                return listed;
            } catch (RuntimeException e) {
                session.close();
                failures.add(reason(e));
            }
        }
        throw new SwarmException(GatewayProtocol.UPSTREAM_FAILED,
                "the MCP server " + config.name() + " does not list its tools: " + String.join("; ", failures));
    }

    @Override
    public GatewayProtocol.ToolResult call(String tool, Map<String, Object> arguments) {
        long begun = System.nanoTime();
        try {
            return callOnce(tool, arguments);
        } catch (SwarmException e) {
            // The end of a session looks like any other error. A call that has used up its time is not repeated.
            if (!config.repeatable().contains(tool) || System.nanoTime() - begun > McpSession.TIMEOUT.toNanos() / 2) {
                throw e;
            }
            return callOnce(tool, arguments);
        }
    }

    private GatewayProtocol.ToolResult callOnce(String tool, Map<String, Object> arguments) {
        var session = connection().session();
        try {
            return result(Json.MAPPER.valueToTree(session.call(tool, arguments)));
        } catch (RuntimeException e) {
            throw new SwarmException(GatewayProtocol.UPSTREAM_FAILED,
                    "the call of " + config.name() + "." + tool + " failed, and may or may not have had an effect: "
                            + reason(e),
                    e);
        }
    }

    /** Models get text. Other content is only named. */
    private GatewayProtocol.ToolResult result(JsonNode result) {
        var text = result.path("content")
                .valueStream()
                .map(McpToolServer::text)
                .collect(Collectors.joining("\n"));
        var data = result.path("structuredContent");
        var whole = data.isMissingNode() || data.isNull() || repeats(text, data) ? text : (text + "\n" + data).strip();
        return new GatewayProtocol.ToolResult(mask.apply(whole), result.path("isError").asBoolean(),
                result.path("content")
                        .valueStream()
                        .anyMatch(part -> !part.has("uri") && !part.findPath("text").isTextual()));
    }

    private static String text(JsonNode part) {
        return part.has("uri")
                ? ("[link to " + part.path("name").asText() + ": " + part.path("uri").asText() + "] "
                        + part.path("description").asText("")).strip()
                : part.findPath("text")
                        .asText("[content of the type " + part.findPath("mimeType").asText("unknown")
                                + " is left out]");
    }

    /** Servers usually send their data as text too. Python's SDK wraps a plain value into an object. */
    private static boolean repeats(String text, JsonNode data) {
        try {
            return data.size() == 1 && data.path("result").isValueNode() && data.path("result").asText().equals(text)
                    || data.equals(Json.MAPPER.readTree(text));
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    private String reason(Throwable failure) {
        var reason = failure;
        for (var cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            reason = cause instanceof ConnectException || cause.getMessage() != null ? cause : reason;
        }
        return reason instanceof ConnectException
                ? "no connection to " + config.url()
                : mask.apply(String.valueOf(reason.getMessage()));
    }

    @Override
    public synchronized void close() {
        if (connection != null) {
            connection.session().close();
        }
    }
}
