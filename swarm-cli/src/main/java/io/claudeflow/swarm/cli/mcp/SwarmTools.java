package io.claudeflow.swarm.cli.mcp;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.knowledge.FindingPrinter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.status.StatusPrinter;
import io.claudeflow.swarm.cli.task.history.TaskListPrinter;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.cli.task.table.ItemsPrinter;
import io.claudeflow.swarm.cli.task.table.ItemsPrinter.Format;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.logs.StoredLogs;
import io.claudeflow.swarm.client.logs.TaskLog;
import io.claudeflow.swarm.client.service.KnowledgeClient;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskCancellation;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.patch.TaskDiff;
import io.claudeflow.swarm.jobs.submit.ScriptFile;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import io.claudeflow.swarm.localswarm.up.AutoStart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The tools of tools.json.  */
record SwarmTools(ToolCall.Runner calls, ServiceOptions where, AssistantLimits limits, JobTools jobs) {
    /** The tool {@code status} lists the tasks that have ended within this time. */
    private static final Duration LISTED_TIME = Duration.ofHours(1);

    /** As MCP's CallToolResult. */
    record Result(List<Map<String, String>> content, boolean isError) {
        static Result of(boolean failed, String... texts) {
            return new Result(Stream.of(texts)
                    .filter(text -> !text.isEmpty())
                    .map(text -> Map.of("type", "text", "text", text))
                    .toList(), failed);
        }

        static Result of(ToolCall.Answer output) {
            return of(output.failed(), output.text(), output.messages());
        }
    }

    /** Blocks. A job is suspended when {@code cancelled} completes. */
    Result call(String tool, ObjectNode json, CompletableFuture<Void> cancelled) {
        var arguments = new Arguments(json, Instant.now());
        var task = json.path("task").asText();
        long offset = arguments.offset();
        return switch (tool) {
            case "status" -> status();
            case "fix" -> jobs.fix(arguments, cancelled);
            case "extract" -> jobs.extract(arguments, cancelled);
            case "submit" -> submit(arguments);
            case "ask_jury" -> {
                json.put("prompt", arguments.text("question")).put("candidates", json.path("candidates").asInt(3));
                yield submit(arguments);
            }
            case "result" -> arguments.flag("items") || arguments.flag("sources")
                    ? items(task, arguments.flag("sources") ? Format.json : Format.csv, offset)
                    : result(task, arguments, cancelled);
            case "logs" -> logs(task, arguments);
            case "diff" -> Result.of(read("task diff", offset,
                    (call, api) -> new TaskDiff(call.caller(), api, where.working(api, task), task, null, false)
                            .writeTo(call.result())));
            case "cancel" -> cancel(task);
            case "recall" -> recall(json.path("query").asText());
            default -> Result.of(true, "there is no tool " + tool);
        };
    }

    /** Work with an open connection to the API server. It returns whether it has succeeded. */
    @FunctionalInterface
    private interface Connected {
        boolean run(ToolCall call, KubeApi api) throws InterruptedException, IOException;
    }

    /** For work that needs only the stored data of a local swarm. */
    private ToolCall.Answer read(String command, long offset, Connected work) {
        return calls.run(command, offset, call -> connect(call, true, work));
    }

    /** For work that needs all services of a local swarm. */
    private ToolCall.Answer use(String command, long offset, Connected work) {
        return calls.run(command, offset, call -> connect(call, false, work));
    }

    /** Wakes a local swarm that has stopped by itself. */
    private boolean connect(ToolCall call, boolean onlyReads, Connected work) throws InterruptedException, IOException {
        var data = where.selection().localData(call.caller());
        if (data.isPresent()) {
            new AutoStart(call.caller(), data.get()).wake(onlyReads);
        }
        try (var api = KubeApi.open(where.selection().target(call.caller()))) {
            return work.run(call, api);
        }
    }

    /** The result of one part of a table would look like the result of the whole table. */
    private Result result(String task, Arguments arguments, CompletableFuture<Void> cancelled) {
        var part = new AtomicReference<String>();
        // The wait reports a swarm that does not answer.
        var _ = use("task wait", 0, (_, api) -> {
            new Tasks(api, where.namespace(api)).find(task)
                    .filter(found -> TablePart.of(found).isPresent())
                    .ifPresent(found -> part.set(found.name()));
            return true;
        });
        if (part.get() == null) {
            return await(task, arguments, "");
        }
        // Going on with a table reads its inputs, and those of other tables may be outside the folder.
        if (!part.get().startsWith(AssistantLimits.NAME_PREFIX + "extract-")) {
            return items(task, Format.csv, arguments.offset());
        }
        arguments.json().retain("wait_seconds", "offset").put("task", part.get());
        return jobs.extract(arguments, cancelled);
    }

    private Result items(String task, Format format, long offset) {
        return Result.of(read("task items", offset, (call, api) -> {
            new ItemsPrinter(call.layout(), format, null, null, null, null).print(api, where.named(api, task));
            return true;
        }));
    }

    private Result logs(String task, Arguments arguments) {
        return Result.of(read("task logs", arguments.offset(), (call, api) -> {
            try (var stored = new StoredLogs(api, () -> where.named(api, task))) {
                TaskLog.of(api, where.namespace(api), call.layout(), task, stored, arguments.text("item"), false)
                        .print();
                return true;
            }
        }));
    }

    private Result cancel(String task) {
        return Result.of(use("task cancel", 0, (call, api) -> {
            new TaskCancellation(api, where.namespace(api), call, call::line).cancel(task,
                    () -> where.named(api, task));
            return true;
        }));
    }

    private Result recall(String query) {
        return Result.of(use("knowledge search", 0, (call, api) -> {
            try (var knowledge = new KnowledgeClient(Services.open(api, where.cluster(api), "memory", null))) {
                new FindingPrinter(call.layout())
                        .list(knowledge.search(Map.of("near", query, "limit", "10", "lessons", "false")));
                return true;
            }
        }));
    }

    private Result status() {
        var status = read("status", 0, (call, api) -> {
            new StatusPrinter(call.layout(), where.selection().namespace()).print(api);
            return true;
        });
        if (status.text().isEmpty()) {
            return Result.of(status);
        }
        var tasks = read("task list", 0, (call, api) -> {
            var since = Instant.now().minus(LISTED_TIME);
            new TaskListPrinter(call.layout(), where.namespace(api), null, LISTED_TIME, false).print(api,
                    task -> task.matches(null, since));
            return true;
        });
        return Result.of(false, status.text(), tasks.text(), tasks.messages());
    }

    private Result submit(Arguments arguments) {
        var name = AssistantLimits.NAME_PREFIX + UUID.randomUUID().toString().substring(0, 8);
        var submitted = calls.run("task submit", 0, call -> {
            var submission = new Submission(request(name, arguments), call.caller());
            return connect(call, false, (_, api) -> {
                var _ = submission.submit(where.selection().target(call.caller()), api, where.namespace(api));
                return true;
            });
        });
        return submitted.end() == ToolCall.End.DONE
                ? await(name, arguments, "The task's name is " + name + ".\n" + submitted.messages())
                : Result.of(submitted);
    }

    private TaskRequest request(String name, Arguments arguments) {
        require(arguments.has("script") != arguments.has("prompt"), "give either script or prompt");
        var request = new TaskRequest.Builder();
        var script = arguments.text("script");
        var rows = arguments.text("rows");
        request.name = name;
        request.cluster = where.selection().cluster();
        request.script = script == null
                ? null
                : ScriptFile.script("script", ScriptFile.text("script", script.getBytes(StandardCharsets.UTF_8)));
        request.setup = arguments.text("setup");
        request.timeout = arguments.text("timeout");
        request.inputs.paths = arguments.texts("inputs").stream().map(input -> limits.inside("inputs", input)).toList();
        request.model.prompt = arguments.text("prompt");
        request.model.tokens = arguments.tokens();
        request.model.maxCost = arguments.maxCost();
        request.model.flex = arguments.trueOrNull("flex");
        request.model.names = arguments.texts("models");
        request.model.tools = script == null && arguments.flag("shell") ? List.of("shell") : List.of();
        request.model.schema = arguments.json().get("answer");
        request.vote.candidates = arguments.number("candidates");
        request.vote.inTurn = arguments.flag("inTurn");
        request.vote.parts = arguments.number("parts");
        request.vote.noPatchReview = arguments.isOff("patchReview");
        request.vote.check = arguments.text("check");
        request.vote.requireProof = arguments.flag("requireProof");
        request.items.texts = arguments.texts("items");
        request.items.each = arguments.text("each");
        request.items.rows = rows == null ? null : limits.inside("rows", rows).toString();
        request.items.sheet = arguments.text("sheet");
        request.items.combine = arguments.text("combine");
        request.items.reuse = arguments.text("reuse");
        request.items.raw = arguments.trueOrNull("raw");
        request.items.cut = arguments.trueOrNull("cut");
        request.items.sources = arguments.trueOrNull("sources");
        limits.applyTo(request);
        return request.build();
    }

    private Result await(String task, Arguments arguments, String note) {
        var output = use("task wait", arguments.offset(),
                (call, api) -> new TaskOutput(api, call.layout()).await(where, task,
                        arguments.timeLeft()) == ExitCode.OK);
        return Result.of(output.failed(),
                output.goesOn() ? "The task goes on. Call result with the task " + task + "." : output.text(), note,
                output.messages());
    }
}
