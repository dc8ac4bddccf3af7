package io.claudeflow.swarm.cli.mcp;

import static io.claudeflow.swarm.client.caller.Usage.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.job.ModelOptions;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.jobs.extract.ExtractJob;
import io.claudeflow.swarm.jobs.extract.ExtractReport;
import io.claudeflow.swarm.jobs.extract.ExtractRequest;
import io.claudeflow.swarm.jobs.extract.items.ExtractDocuments;
import io.claudeflow.swarm.jobs.fix.FixDelivery;
import io.claudeflow.swarm.jobs.fix.FixJob;
import io.claudeflow.swarm.jobs.fix.FixOutcome;
import io.claudeflow.swarm.jobs.fix.FixRequest;
import io.claudeflow.swarm.jobs.run.JobReport;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.results.TableRecipient;
import io.claudeflow.swarm.tables.table.CsvWriter;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tools {@code fix} and {@code extract}. A job often takes longer than a call may. The assistant then calls the same tool with the name of the
 * task, so the server keeps no state, and writes a file only during a call that asks for it.
 */
record JobTools(ToolCall.Runner calls, SwarmSelection where, ModelOptions model, AssistantLimits limits) {
    private static final int LISTED_ROWS = 20;

    /** The job of one call, and how far the call has got with it. */
    private final class Job {
        private final String tool;
        private final Arguments arguments;
        private @Nullable String task;
        private @Nullable JobReport report;

        Job(String tool, Arguments arguments) {
            this.tool = tool;
            this.arguments = arguments;
            task = arguments.text("task");
        }

        /** @param again the arguments that a further call for the same task has too */
        SwarmTools.Result run(String again, ToolCall.Work work) {
            var command = tool.equals("fix") ? "task diff TASK" : "task items TASK -o csv";
            var output = calls.run(command, arguments.offset(), call -> {
                checkArguments(again);
                return work.run(call);
            });
            boolean createdButUnread = report == null && task != null && !arguments.has("task");
            if (output.goesOn() || createdButUnread) {
                var state = output.goesOn() ? "The task goes on." : "The task is not lost.";
                var next = arguments.json().deepCopy().retain(again).put("task", task);
                return SwarmTools.Result.of(output.failed(), state + " Call " + tool + " with " + next + ".",
                        output.messages());
            }
            return SwarmTools.Result.of(output.failed(), report == null ? "" : report.json().toString(), output.text(),
                    output.messages());
        }

        private void checkArguments(String again) {
            if (task == null) {
                require(!arguments.has("offset"), "offset needs task, or the job would run again");
                return;
            }
            require(task.startsWith(AssistantLimits.NAME_PREFIX + tool + "-"),
                    "task: " + task + " was not started by the tool " + tool + "; use the tool result for it");
            require(arguments.json().deepCopy().remove(List.of("task", "wait_seconds", "offset", again)).isEmpty(),
                    "task follows a job that has begun, so it goes only with " + again + ", offset and wait_seconds");
        }
    }

    /** Makes a trusted patch the result of the call. */
    private record PatchResult(ToolCall call) implements FixDelivery.Recipient {
        @Override
        public boolean isPerson() {
            return false;
        }

        @Override
        public boolean take(Path patch) throws IOException {
            Files.copy(patch, call.result());
            return true;
        }
    }

    /** Makes a table the result of the call. The assistant may not keep the result, so the job does not expire. */
    private static TableRecipient csvResult(ToolCall call) {
        return (table, _) -> {
            CsvWriter.lines(table).forEach(call::line);
            return false;
        };
    }

    private JobRunner runner(Caller caller, Arguments arguments, CompletableFuture<Void> cancelled) {
        var runner = new JobRunner(caller, model.source(where, arguments.texts("models")));
        var _ = cancelled.thenRun(runner.jobs()::cancel);
        return runner;
    }

    SwarmTools.Result fix(Arguments arguments, CompletableFuture<Void> cancelled) {
        var job = new Job("fix", arguments);
        return job.run("apply", call -> {
            var caller = call.caller();
            try (var runner = runner(caller, arguments, cancelled)) {
                if (job.task == null) {
                    require(arguments.has("check"), "give check, the command that has to pass");
                    job.task = FixJob.confined(fixRequest(arguments), caller, limits::applyTo).start(runner);
                }
                var outcome = FixJob.follow(runner, job.task, limits.folder(), arguments.timeLeft());
                job.report = new FixDelivery(caller, arguments.flag("apply"), new PatchResult(call))
                        .deliver(outcome)
                        .report(call.warnings());
                // The report has the outcome and the model's reason, so the call itself has not failed.
                return outcome instanceof FixOutcome.NoChanges || job.report.exitCode() == ExitCode.OK;
            }
        });
    }

    private static FixRequest fixRequest(Arguments arguments) {
        var job = new FixRequest.Builder();
        job.check = arguments.json().path("check").asText();
        job.prompt = arguments.text("prompt");
        job.candidates = arguments.number("candidates");
        job.parts = arguments.number("parts");
        job.atOnce = arguments.flag("atOnce");
        job.noPatchReview = arguments.isOff("patchReview");
        job.repairs = arguments.number("repairs");
        job.requireProof = arguments.flag("requireProof");
        job.setup = arguments.text("setup");
        job.protect = arguments.texts("protect");
        job.timeout = arguments.text("timeout");
        job.tokens = arguments.tokens();
        job.maxCost = arguments.maxCost();
        job.flex = arguments.flag("flex");
        return job.build();
    }

    SwarmTools.Result extract(Arguments arguments, CompletableFuture<Void> cancelled) {
        var job = new Job("extract", arguments);
        return job.run("output", call -> {
            var caller = call.caller();
            var name = arguments.text("output");
            var file = name == null ? TableFile.NONE : limits.output(name);
            try (var runner = runner(caller, arguments, cancelled)) {
                if (job.task == null) {
                    try (var read = ExtractJob.confined(extractRequest(arguments, file), caller, limits::applyTo)) {
                        job.task = read.start(runner);
                    }
                }
                job.report = ExtractReport.of(ExtractJob.follow(runner, job.task, file,
                        csvResult(call), arguments.timeLeft()),
                        call.warnings());
                summarizeRows(job.report);
                return job.report.exitCode() == ExitCode.OK;
            }
        });
    }

    private ExtractRequest extractRequest(Arguments arguments, TableFile file) {
        require(arguments.has("paths"), "give paths, the documents or the table to read");
        var job = new ExtractRequest.Builder();
        // A dash alone would be standard input.
        job.inputs = arguments.texts("paths").stream().map(path -> path.equals("-") ? "./-" : path).toList();
        job.inputs.forEach(path -> limits.inside("paths", ExtractDocuments.origin(limits.folder(), path)));
        job.fields = arguments.text("fields");
        job.schema = arguments.json().get("answer");
        job.prompt = arguments.text("prompt");
        job.output = file.path().toString();
        job.explode = arguments.text("explode");
        job.rules = arguments.texts("rules");
        job.droppedRules = arguments.texts("dropRules");
        job.split = arguments.flag("split");
        job.each = arguments.flag("each");
        job.rows = arguments.flag("rows");
        job.sheet = arguments.text("sheet");
        job.sources = arguments.has("sources") ? Boolean.valueOf(arguments.flag("sources")) : null;
        job.tokens = arguments.tokens();
        job.maxCost = arguments.maxCost();
        job.flex = arguments.flag("flex");
        return job.build();
    }

    /** The table has the cells, so the report keeps only counts, and the first rows that have failed or are to check. */
    private static void summarizeRows(JobReport whole) {
        var report = whole.json();
        report.remove("paths");
        Predicate<JsonNode> failed = row -> row.has("error");
        Predicate<JsonNode> toCheck = row -> OutputTable.Lookup
                .of(row.path("status").asText()) == OutputTable.Lookup.TO_CHECK;
        var listed = report.put("rowCount", whole.rows().count())
                .put("failedCount", whole.rows().filter(failed).count())
                .put("toCheckCount", whole.rows().filter(toCheck).count())
                .putArray("firstProblems");
        whole.rows()
                .filter(failed.or(toCheck))
                .limit(LISTED_ROWS)
                .forEach(row -> listed.add(row.remove(List.of("cells", "sources", "pointer", "element"))));
    }
}
