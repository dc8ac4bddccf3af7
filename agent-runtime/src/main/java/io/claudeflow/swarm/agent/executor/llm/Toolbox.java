package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.llm.Model;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.llm.Tool;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;

/** Collects the tools of a step, and marks those that need approval. */
record Toolbox(LlmWork work, BuiltInTools builtIn, StepModel gateway) {
    /** Throws NoAnswerException for a name that is wrong, and a SwarmException for a server that does not answer. */
    List<Tool> tools(boolean ownCopy, Consumer<String> warn) {
        var tools = new LinkedHashMap<String, Tool>();
        for (var group : work.getToolsList()) {
            (isBuiltIn(group) ? builtIn.of(group) : ofServer(group))
                    .forEach(tool -> tools.merge(tool.name(),
                            needsApproval(group, tool) ? tool.approved() : tool,
                            (one, other) -> one.approve() ? one : other));
        }
        work.getApproveList()
                .stream()
                .filter(name -> name.contains(".") && !tools.containsKey(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new NoAnswerException("approve: there is no tool " + name + "; there are " + tools.keySet());
                });
        var withheld = tools.values()
                .stream()
                .filter(tool -> !tool.name().equals(FileTools.EDIT) || tools.containsKey("read_file"))
                .filter(tool -> work.getOnlyRepeatable() && (!tool.repeatable() || tool.approve()))
                // A candidate with inputs changes only its own copy of them.
                .filter(tool -> !ownCopy || !tool.name().equals(BuiltInTools.SHELL) && !tool.repeatable())
                .map(Tool::name)
                .toList();
        if (!withheld.isEmpty()) {
            warn.accept("the model did not get the tools " + String.join(", ", withheld)
                    + ", because with strategy consensus each agent would repeat their effects"
                    + (withheld.contains(BuiltInTools.SHELL)
                            ? "; in a task with inputs, each has a shell in its own copy"
                            : ""));
        }
        withheld.forEach(tools::remove);
        if (withheld.contains(BuiltInTools.SHELL) && !tools.containsKey("read_file")) {
            tools.remove(FileTools.EDIT);
        }
        return List.copyOf(tools.values());
    }

    /** An MCP server may have the name files, which was free in release 0.1.0. */
    private boolean isBuiltIn(String group) {
        return group.equals(BuiltInTools.FILES)
                ? gateway.exchange(GatewayProtocol.TOOLS + group, null, true).status() == 404
                : BuiltInTools.GROUPS.contains(group);
    }

    /** A shell can do whatever the other built-in tools do, so it needs approval if one of them does. */
    private boolean needsApproval(String group, Tool tool) {
        var approve = work.getApproveList();
        return approve.contains(group) || approve.contains(tool.name())
                || group.equals(BuiltInTools.SHELL) && approve.stream().anyMatch(this::isBuiltIn);
    }

    private List<Tool> ofServer(String server) {
        var path = GatewayProtocol.TOOLS + encoded(server);
        var answer = gateway.exchange(path, null, true);
        if (answer.status() / 100 == 4) {
            throw new NoAnswerException(JsonValues.errorMessage(answer.body()));
        }
        return Json.read(accepted(answer), GatewayProtocol.Tools.class)
                .tools()
                .stream()
                .map(tool -> new Tool(server + "." + tool.name(), tool.description(),
                        Json.MAPPER.valueToTree(tool.schema()), tool.repeatable(),
                        tool.approve(), arguments -> {
                            var result = Json.read(
                                    accepted(gateway.exchange(path + "/" + encoded(tool.name()), arguments.toString(),
                                            tool.repeatable())),
                                    GatewayProtocol.ToolResult.class);
                            return new Tool.Output(result.text(), result.error(), result.lacksMedia());
                        }))
                .toList();
    }

    private static String encoded(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String accepted(Model.Answer answer) {
        if (answer.status() != 200) {
            throw new SwarmException(GatewayProtocol.UPSTREAM_FAILED, JsonValues.errorMessage(answer.body()));
        }
        return answer.body();
    }
}
