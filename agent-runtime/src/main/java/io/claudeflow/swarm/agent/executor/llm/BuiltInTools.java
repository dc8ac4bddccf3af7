package io.claudeflow.swarm.agent.executor.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.agent.executor.LlmStep;
import io.claudeflow.swarm.agent.executor.shell.ModelShell;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.llm.Tool;
import io.claudeflow.swarm.agent.script.Submission;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.Colleague;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tools that every agent has, in the groups that a task names. */
record BuiltInTools(ContextCalls agent, LlmStep step, @Nullable SharedEntries memory,
        BiFunction<String, Duration, Tool.Output> shell, FileTools files) {
    static final String SHELL = "shell";
    static final String FILES = "files";
    /** The group that gives the file tools to a task that has not asked for them. No MCP server can have this name. */
    static final String IMPLIED_FILES = "(files)";
    static final Set<String> GROUPS = Set.of(SHELL, FILES, IMPLIED_FILES, "memory", "findings", LlmSettings.AGENTS,
            LlmSettings.TASKS);
    private static final int MAX_RECALLED_FINDINGS = 5;
    private static final int DEFAULT_TIMEOUT_SECONDS = 120;
    private static final int MAX_TIMEOUT_SECONDS = 3_600;
    private static final int MAX_TASKS = 16;

    /** Throws NoAnswerException if the swarm lacks what the group needs. */
    List<Tool> of(String group) {
        return switch (group) {
            case SHELL -> List.of(shellTool(), files.editTool());
            case LlmSettings.AGENTS ->
                List.of(tool("ask_agent",
                        "Asks another agent, which does not see your edits, and returns its answer. The agents are: "
                                + describeColleagues(),
                        false, texts("agent", "question"),
                        arguments -> ask(arguments.path("agent").asText(), arguments.path("question").asText())));
            case FILES, IMPLIED_FILES -> files.all();
            case LlmSettings.TASKS -> List.of(runTasks());
            case "findings" -> {
                var _ = requireMemory(group);
                yield findingTools();
            }
            default -> Stream.concat(memoryTools(requireMemory(group)).stream(), findingTools().stream()).toList();
        };
    }

    private Tool shellTool() {
        var schema = texts("command");
        schema.withObject("/properties/timeout")
                .put("type", "integer")
                .put("description", "Seconds until it is stopped. Default: " + DEFAULT_TIMEOUT_SECONDS + ", at most "
                        + MAX_TIMEOUT_SECONDS + ".");
        return tool(SHELL, ModelShell.DESCRIPTION, false, schema, arguments -> {
            long seconds = arguments.path("timeout").asLong();
            return shell.apply(arguments.path("command").asText(), Duration
                    .ofSeconds(seconds <= 0 ? DEFAULT_TIMEOUT_SECONDS : Math.min(seconds, MAX_TIMEOUT_SECONDS)));
        });
    }

    private SharedEntries requireMemory(String group) {
        if (memory == null) {
            throw new NoAnswerException(
                    "tools: " + group + " needs a shared memory; give the SwarmCluster spec.memory");
        }
        return memory;
    }

    private List<Tool> memoryTools(SharedEntries entries) {
        return List.of(
                tool("read_memory",
                        "Reads an entry of the memory that all agents share. A key has the form namespace/name.", true,
                        texts("key"),
                        arguments -> awaitOutput(() -> entries.read(arguments.path("key").asText()))),
                tool("list_memory", "Lists the entries in a namespace of the shared memory.", true, texts("namespace"),
                        arguments -> awaitOutput(() -> entries.read(arguments.path("namespace").asText()))),
                tool("write_memory", "Writes an entry of the shared memory. A key has the form namespace/name.", false,
                        texts("key", "text"),
                        arguments -> awaitOutput(
                                () -> entries.write(arguments.path("key").asText(), arguments.path("text").asText())
                                        .map("Written."))));
    }

    private List<Tool> findingTools() {
        var calls = step.calls();
        var review = texts("id", "verdict", "reason");
        review.withObject("/properties/verdict").putArray("enum").add("confirm").add("dispute");
        return List.of(
                tool("recall_findings", "Searches what the agents of this swarm have found out.", true, texts("query"),
                        arguments -> awaitOutput(() -> calls
                                .knowing(knowledge -> knowledge.recall(arguments.path("query").asText(),
                                        MAX_RECALLED_FINDINGS))
                                .map(found -> Json.write(found.findings())))),
                tool("share_finding", "Shares one fact that you have found out with all agents. Name its source.",
                        false, texts("text"),
                        arguments -> awaitOutput(() -> calls
                                .knowing(knowledge -> knowledge.learn(arguments.path("text").asText(), List.of()))
                                .map(id -> "Shared with the id " + id + "."))),
                tool("review_finding", "Confirms or disputes the finding of another agent.", false, review,
                        arguments -> awaitOutput(
                                () -> calls.knowing(knowledge -> knowledge.review(arguments.path("id").asText(),
                                        arguments.path("verdict").asText(), arguments.path("reason").asText())))));
    }

    private Tool runTasks() {
        var task = texts("task");
        task.withObject("/properties/agentType").put("type", "string");
        var schema = JsonNodeFactory.instance.objectNode().put("type", "object");
        schema.putArray("required").add("tasks");
        schema.withObject("/properties/tasks")
                .put("type", "array")
                .put("minItems", 1)
                .put("maxItems", MAX_TASKS)
                .set("items", task);
        return tool("run_tasks",
                "Lets other agents do independent tasks in parallel, and returns their results. They see only the text of"
                        + " their task and the user's original files, and their edits are not kept. The agents are: "
                        + describeColleagues(),
                false, schema, arguments -> submitAll(arguments.path("tasks")));
    }

    private Tool.Result submitAll(JsonNode tasks) {
        var types = step.work()
                .getColleaguesList()
                .stream()
                .map(Colleague::getType)
                .collect(Collectors.toCollection(TreeSet::new));
        // A task for a type that no agent has would wait for ever.
        tasks.findValuesAsText("agentType")
                .stream()
                .filter(type -> !type.isEmpty() && !types.contains(type))
                .findFirst()
                .ifPresent(type -> {
                    throw new SwarmException(ErrorCode.INVALID, "No task was submitted, because no agent has the type "
                            + type + ". The types are: " + types);
                });
        return new Tool.Submitted(tasks.valueStream()
                .map(task -> submit(task.path("task").asText(), task.path("agentType").asText(), ""))
                .toList());
    }

    private Tool.Result ask(String name, String question) {
        var colleague = step.work()
                .getColleaguesList()
                .stream()
                .filter(other -> other.getName().equals(name) || other.getName().endsWith("-" + name)
                        || other.getType().equals(name))
                .findFirst()
                .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND,
                        "There is no such agent. The agents are: " + describeColleagues()));
        return new Tool.Submitted(List.of(submit(question, "", colleague.getName())));
    }

    private String submit(String prompt, String type, String name) {
        return agent.await(() -> step.calls()
                .submit(new Submission("", prompt, Map.of(), OptionalInt.empty(), type, List.of(), ExecutorType.LLM,
                        name)));
    }

    private String describeColleagues() {
        return step.work()
                .getColleaguesList()
                .stream()
                .map(other -> other.getName() + " ("
                        + String.join(", ",
                                Stream.concat(Stream.of(other.getType()), other.getSpecializationList().stream())
                                        .toList())
                        + ")")
                .collect(Collectors.joining("; "));
    }

    private Tool.Result awaitOutput(Supplier<Future<String>> call) {
        return new Tool.Output(agent.await(call), false);
    }

    private static Tool tool(String name, String description, boolean repeatable, JsonNode schema,
            Function<JsonNode, Tool.Result> action) {
        return new Tool(name, description, schema, repeatable, false, action);
    }

    /** Returns the JSON schema of an object that has a required string property for each name. */
    static ObjectNode texts(String... names) {
        var schema = JsonNodeFactory.instance.objectNode().put("type", "object");
        for (var name : names) {
            schema.withObjectProperty("properties").putObject(name).put("type", "string");
            schema.withArrayProperty("required").add(name);
        }
        return schema;
    }
}
