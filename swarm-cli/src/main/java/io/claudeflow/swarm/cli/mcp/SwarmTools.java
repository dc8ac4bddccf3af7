package io.claudeflow.swarm.cli.mcp;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.submit.ScriptFile;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import io.claudeflow.swarm.localswarm.up.AutoStart;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The tools of tools.json. A value for a command is always joined to its option, so it cannot become an option itself. */
record SwarmTools(CapturedCommand swarm, ServiceOptions where, AssistantLimits limits, JobTools jobs) {
    /** As MCP's CallToolResult. */
    record Result(List<Map<String, String>> content, boolean isError) {
        static Result of(boolean failed, String... texts) {
            return new Result(Stream.of(texts)
                    .filter(text -> !text.isEmpty())
                    .map(text -> Map.of("type", "text", "text", text))
                    .toList(), failed);
        }

        static Result of(CapturedCommand.Output output) {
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
                    ? items(task, arguments.flag("sources") ? "json" : "csv", offset)
                    : result(task, arguments, cancelled);
            case "logs", "diff", "cancel" -> Result.of(swarm.run("task " + tool,
                    arguments.has("item")
                            ? List.of("--item=" + arguments.text("item"), "--", task)
                            : List.of("--", task),
                    offset));
            case "recall" -> Result.of(swarm.run("knowledge search", List.of("--", json.path("query").asText()), 0));
            default -> Result.of(true, "there is no tool " + tool);
        };
    }

    /** The result of one part of a table would look like that of the whole. */
    private Result result(String task, Arguments arguments, CompletableFuture<Void> cancelled) {
        var part = new AtomicReference<String>();
        // The wait reports a swarm that does not answer.
        var _ = swarm.capture("task wait", 0, context -> {
            wake(context);
            try (var api = where.api(context)) {
                new Tasks(api, where.namespace(api)).find(task)
                        .filter(found -> TablePart.of(found).isPresent())
                        .ifPresent(found -> part.set(found.name()));
                return ExitCode.OK;
            }
        });
        if (part.get() == null) {
            return await(task, arguments, "");
        }
        // Going on with a table reads its inputs, and those of other tables may be outside the folder.
        if (!part.get().startsWith(AssistantLimits.NAME_PREFIX + "extract-")) {
            return items(task, "csv", arguments.offset());
        }
        arguments.json().retain("wait_seconds", "offset").put("task", part.get());
        return jobs.extract(arguments, cancelled);
    }

    private Result items(String task, String format, long offset) {
        return Result.of(swarm.run("task items", List.of("--output=" + format, "--", task), offset));
    }

    private Result status() {
        var status = swarm.run("status", List.of(), 0);
        if (status.text().isEmpty()) {
            return Result.of(status);
        }
        var tasks = swarm.run("task list", List.of("--since=1h"), 0);
        return Result.of(false, status.text(), tasks.text(), tasks.messages());
    }

    private Result submit(Arguments arguments) {
        var name = AssistantLimits.NAME_PREFIX + UUID.randomUUID().toString().substring(0, 8);
        var submitted = swarm.capture("task submit", 0, context -> {
            var submission = new Submission(request(name, arguments), context);
            wake(context);
            var target = where.selection().target(context);
            try (var api = KubeApi.open(target)) {
                var _ = submission.submit(target, api, where.namespace(api));
                return ExitCode.OK;
            }
        });
        return submitted.exitCode() == ExitCode.OK
                ? await(name, arguments, "The task's name is " + name + ".\n" + submitted.messages())
                : Result.of(submitted);
    }

    private void wake(CommandContext context) throws InterruptedException {
        var data = where.selection().localData(context);
        if (data.isPresent()) {
            new AutoStart(context, data.get()).wake(false);
        }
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
        request.model.names = arguments.texts("models");
        request.model.tools = script == null && arguments.flag("shell") ? List.of("shell") : List.of();
        request.model.schema = arguments.json().get("answer");
        request.vote.candidates = arguments.number("candidates");
        request.vote.inTurn = arguments.flag("inTurn");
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
        var output = swarm.capture("task wait", arguments.offset(), context -> {
            wake(context);
            try (var api = where.api(context)) {
                return new TaskOutput(api, context.terminal()).await(where, task, arguments.timeLeft());
            }
        });
        return Result.of(output.failed(),
                output.goesOn() ? "The task goes on. Call result with the task " + task + "." : output.text(), note,
                output.messages());
    }
}
