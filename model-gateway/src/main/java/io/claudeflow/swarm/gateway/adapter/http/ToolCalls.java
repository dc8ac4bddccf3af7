package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.gateway.port.ToolServer;
import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.llm.LlmState;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists and calls the tools of MCP servers. It enforces {@code allow} and {@code approve}, because a shell can call it too. */
final class ToolCalls {
    private static final Logger LOG = LoggerFactory.getLogger(ToolCalls.class);

    private final ModelCall.Parts parts;
    private final WorkerPool workers = new WorkerPool("gateway", "tools", 64, 1_024);
    private final Map<String, Server> servers = new TreeMap<>();

    private record Server(GatewayConfig.ToolServer config, ToolServer client) {}

    ToolCalls(ModelCall.Parts parts, List<GatewayConfig.ToolServer> configs,
            Function<GatewayConfig.ToolServer, ToolServer> clients) {
        this.parts = parts;
        configs.forEach(config -> servers.put(config.name(), new Server(config, clients.apply(config))));
    }

    Future<GatewayProtocol.Tools> list(String name) {
        var server = server(name);
        return onWorker(server.client()::tools).map(tools -> allowed(server.config(), tools));
    }

    private static GatewayProtocol.Tools allowed(GatewayConfig.ToolServer config, List<ToolServer.Tool> tools) {
        var names = tools.stream().map(ToolServer.Tool::name).toList();
        // A misspelt name would let the real tool run without approval.
        config.approve().stream().filter(tool -> !names.contains(tool)).findFirst().ifPresent(tool -> {
            throw new SwarmException(ErrorCode.INVALID,
                    "spec.tools[" + config.name() + "].approve of the SwarmCluster names " + tool
                            + ", but the server has only " + names);
        });
        return new GatewayProtocol.Tools(tools.stream()
                .filter(tool -> config.allows(tool.name()))
                .map(tool -> new GatewayProtocol.Tool(tool.name(), tool.description(), tool.schema(),
                        config.repeatable().contains(tool.name()), config.approve().contains(tool.name())))
                .toList());
    }

    Future<GatewayProtocol.ToolResult> call(GatewayCaller caller, String name, String tool, Buffer body) {
        var server = server(name);
        var arguments = arguments(body);
        var span = parts.tracer()
                .start("execute_tool " + tool, caller.trace(),
                        Map.of("gen_ai.operation.name", "execute_tool", "gen_ai.tool.name",
                                tool, "swarm.tool.server", name, "swarm.agent", caller.agent()));
        return onWorker(server.client()::tools).compose(listed -> {
            // Only a name from the server's own list is passed on, because a server may accept other spellings of a protected one.
            var known = allowed(server.config(), listed).tools()
                    .stream()
                    .filter(one -> one.name().equals(tool))
                    .findFirst()
                    .orElseThrow(() -> new SwarmException(ErrorCode.FORBIDDEN,
                            "the server " + name + " has no tool " + tool
                                    + ", or spec.tools[].allow of the SwarmCluster does not list it"));
            return parts.admissions()
                    .admit(new HivemindCommand.AdmitToolCall(Admissions.newId(), caller.run().step(), caller.agent(),
                            name, tool, body.length() <= 4 * LlmState.Approval.MOST_ARGUMENTS ? body.toString() : "",
                            known.repeatable(), known.approve(), listed.stream().map(ToolServer.Tool::name).toList()),
                            caller);
        }).compose(_ -> onWorker(() -> server.client().call(tool, arguments))).andThen(called -> {
            var result = called.succeeded()
                    ? called.result().error() ? "Failed" : "Succeeded"
                    : called.cause() instanceof SwarmException known ? known.code().name() : ErrorCode.INTERNAL.name();
            parts.metrics().toolCalled(name, tool, result);
            caller.audit(LOG, Sha256.hex(body.toString()))
                    .addKeyValue("tool", name + "." + tool)
                    .addKeyValue("result", result)
                    .log("tool called");
            if (called.succeeded() && !called.result().error()) {
                span.end();
            } else {
                span.fail(result);
            }
        });
    }

    private <T> Future<T> onWorker(Supplier<T> work) {
        return Future.fromCompletionStage(workers.submit(work).toCompletionStage(), parts.vertx().getOrCreateContext());
    }

    private Server server(String name) {
        var server = servers.get(name);
        if (server == null) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    "tools: '" + name + "' is neither a built-in tool (shell, files, memory, findings, agents,"
                            + " tasks) nor in spec.tools of the SwarmCluster, which has " + servers.keySet());
        }
        return server;
    }

    private static Map<String, Object> arguments(Buffer body) {
        try {
            return new JsonObject(body).getMap();
        } catch (DecodeException e) {
            throw new UnreadableRequestException("body", "has to be a JSON object with the arguments of the tool");
        }
    }

    /** Blocks. */
    void close() {
        workers.close();
        servers.values().forEach(server -> server.client().close());
    }
}
