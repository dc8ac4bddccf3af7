package io.claudeflow.swarm.cli.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.options.ServerOptions;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.chat.ApprovalOptions;
import io.claudeflow.swarm.cli.task.chat.ChatPrinter;
import io.claudeflow.swarm.cli.task.input.InputOptions;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.logs.StoredLogs;
import io.claudeflow.swarm.client.logs.TaskLog;
import io.claudeflow.swarm.client.task.ArtifactDownload;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.RecordedData;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskCancellation;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.input.Uploader;
import io.claudeflow.swarm.jobs.patch.TaskDiff;
import io.claudeflow.swarm.jobs.submit.FollowUp;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task}. Each annotated method is a command. */
@Command(description = "Submit, list, follow, correct, retry, draw, approve, cancel, keep and delete tasks, and download their files.")
public record TaskCommands(CommandContext context) {
    private static final Duration POLL = Duration.ofMillis(500);

    @Command(name = "logs", description = "Print a task's output, attempt by attempt. A shared memory keeps it for a week.")
    void logs(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "TASK", description = "Its name or its UID.") String task,
            @Option(names = {"-f", "--follow"}, description = "Keep printing until the task has ended.") boolean follow,
            @Option(names = "--prefix", description = "Each line behind its agent, attempt and item.") boolean prefix,
            @Option(names = {"--item",
                "--step"}, paramLabel = "ITEM", description = "Print only the output of this item, this subtask, SUBTASK/ITEM, or a step such as part/0.") @Nullable String item)
            throws InterruptedException {
        try (var api = where.api(context); var stored = new StoredLogs(api, () -> where.named(api, task))) {
            var log = TaskLog.of(api, where.namespace(api), context.terminal(), task, stored, item, prefix);
            if (follow) {
                log.follow();
            } else {
                log.print();
            }
        }
    }

    @Command(name = "continue", description = {
        "Go on with the conversation and the files of a completed task, in a new task with the same settings.",
        "Its diff is against the first inputs, and its commit goes to the same pull request. With --wait it prints and exits as 'swarm task submit --wait' does."})
    int continueTask(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "TASK", description = "Its name. The new task is called TASK-2, the one after that TASK-3, and so on.") String name,
            @Parameters(index = "1", paramLabel = "TEXT", description = "The next message to the model.") String text,
            @Option(names = {"-w", "--wait"}, description = "Wait until the task has ended.") boolean wait)
            throws InterruptedException {
        try (var api = where.api(context)) {
            var task = where.working(api, name);
            var tasks = new Tasks(api, where.namespace(api));
            try (var memory = Services.memory(api, task.swarm());
                    var ledger = Services.ledger(api, task)) {
                return new TaskOutput(api, context.terminal()).submitted(task.swarm(),
                        new FollowUp(new Uploader(memory, context.terminal())).submit(tasks, task, ledger,
                                text),
                        true, wait, null);
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.NOT_FOUND,
                        "the files of " + name + " cannot be read: " + e.getMessage(), e);
            }
        }
    }

    @Command(name = "diff", description = {"Print what a task has changed in its inputs, as a patch for git apply.",
        "Run it in the folder from which the task was submitted.",
        "A patch that the swarm distrusts is only shown for reading, with exit code 1, until you say yes."})
    int diff(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "TASK", description = "Its name or its UID.") String name,
            @Option(names = "--step", paramLabel = "NAME", description = "Only the changes of this subtask, or of a candidate or a part, such as candidate/0 or part/0.") @Nullable String step,
            @Option(names = "--apply", description = "Write the changes to the files of this folder instead: all of them, or none if one has changed since the task began.") boolean apply,
            @Option(names = "--yes", description = "Print or apply a patch although the swarm distrusts it. Read the patch first.") boolean yes)
            throws InterruptedException {
        try (var api = where.api(context)) {
            var task = where.working(api, name);
            var terminal = context.terminal();
            var diff = new TaskDiff(context, api, task, name, step, yes);
            terminal.clear();
            boolean delivered = apply
                    ? diff.apply(terminal.interactive() ? terminal.out() : OutputStream.nullOutputStream())
                    : diff.writeTo(terminal.out());
            if (delivered && step == null && (apply || terminal.redirected())) {
                Jobs.markCollected(api, task, JobLabel.FIX);
            }
            return delivered ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(name = "download", description = "Download the files that a task has produced (spec.artifacts), and print their paths. Existing files with the same names are overwritten.")
    void download(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "TASK", description = "Its name or its UID.") String name,
            @Option(names = "--to", paramLabel = "DIR", description = "The destination folder, which is created if needed. Default: a folder with the task's name.") @Nullable Path to)
            throws InterruptedException {
        try (var api = where.api(context)) {
            var task = where.working(api, name);
            if (task.resource() != null && task.resource().texts("spec.artifacts").isEmpty()) {
                throw new SwarmException(ErrorCode.NOT_FOUND,
                        "swarmtask/" + name + " has no spec.artifacts, so its files were not kept");
            }
            var folder = to == null ? Path.of(name) : to;
            try (var memory = Services.memory(api, task.swarm())) {
                new ArtifactDownload(memory, context.terminal()).run(task, context.resolve(folder),
                        file -> context.terminal().line(folder.resolve(file).toString().replaceAll("\\p{Cc}", "?")));
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.EXHAUSTED, "the download into " + folder + " has failed: "
                        + (e instanceof FileSystemException ? e : e.getMessage()), e);
            }
        }
    }

    @Command(name = "borrow", description = {
        "Print the value of spec.borrow with which a local task uses what is installed for these inputs.",
        "It is for programs that submit tasks over HTTP, and prints nothing on a cluster. 'swarm task submit' and the Python client do this by themselves."})
    void borrow(@Mixin ServerOptions where,
            @Mixin InputOptions options) throws InterruptedException {
        var spec = JsonNodeFactory.instance.objectNode();
        var inputs = options.request().build();
        var _ = inputs.given();
        inputs.borrow(inputs.read(context), spec, true, where.target(context), context);
        spec.optional("borrow").map(JsonNode::asText).ifPresent(context.terminal()::line);
    }

    @Command(name = "chat", description = "Print a task's conversations with its language model, and their usage.")
    void chat(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "TASK", description = "Its name or its UID.") String name,
            @Option(names = "--step", paramLabel = "NAME", description = "Print only the conversation of this step, such as candidate/0 or part/0.") @Nullable String step,
            @Option(names = {"-f", "--follow"}, description = "Keep printing until the task has ended.") boolean follow)
            throws InterruptedException {
        var printer = new ChatPrinter(context.terminal());
        try (var api = where.api(context); var task = where.task(api, name)) {
            while (true) {
                var state = task.readAll();
                var chosen = state.conversations().stream().filter(one -> step == null || one.isOf(step)).toList();
                chosen.forEach(printer::print);
                if (!follow || state.ended() || context.terminal().closed()) {
                    if (chosen.isEmpty() && !state.conversations().isEmpty()) {
                        throw new SwarmException(ErrorCode.NOT_FOUND, name + " has no conversation of " + step
                                + "; 'swarm task items " + name + "' lists its steps");
                    }
                    task.noteOnLateRows().ifPresent(context.terminal()::say);
                    if (!printer.printedAny() && task.noteOnLateRows().isEmpty()) {
                        context.terminal()
                                .say(state.ended()
                                        ? "No conversation is stored. Only executor llm has one, and after the task's end only a shared memory keeps it,"
                                                + " for 7 days. See also: swarm task logs " + name
                                        : "No conversation has begun. Only executor llm has one.");
                    }
                    long recorded = RecordedData.of(state.task(), DataPiece.Kind.CONVERSATION).pieces();
                    if (state.conversations().size() < recorded) {
                        context.terminal()
                                .say("swarm: " + (recorded - state.conversations().size()) + " of the task's "
                                        + recorded
                                        + " conversations are gone: the shared memory keeps them for a week, and those of a table only while it has room");
                    }
                    printer.usage(state.task().path("usage"));
                    return;
                }
                Thread.sleep(POLL);
            }
        }
    }

    @Command(name = "cancel", description = "Cancel unfinished tasks. 'swarm task retry' runs their remaining steps.")
    void cancel(@Mixin ServiceOptions where,
            @Parameters(arity = "1..*", paramLabel = "TASK", description = "Their names or their UIDs.") List<String> names)
            throws InterruptedException {
        try (var api = where.api(context)) {
            for (var name : names) {
                new TaskCancellation(api, where.namespace(api), context.terminal(), context.terminal()::line)
                        .cancel(name, () -> where.named(api, name));
            }
        }
    }

    @Command(name = "keep", description = {"Keep jobs and their inputs until you delete them.",
        "Otherwise a job expires 30 days after its patch or table was applied, written or downloaded.",
        "Its inputs give way earlier when room is needed."})
    void keep(@Mixin NamespaceOptions where,
            @Parameters(arity = "1..*", paramLabel = "TASK", description = "The names of the tasks. One part of a table stands for all its parts.") List<String> names) {
        try (var api = where.server.open(context)) {
            var tasks = new Tasks(api, where.of(api));
            for (var task : names.stream()
                    .map(tasks::get)
                    .flatMap(named -> TablePart.all(api, named).stream())
                    .toList()) {
                var patch = JsonNodeFactory.instance.objectNode();
                patch.putObject("spec").putNull("ttlSecondsAfterFinished");
                // A job of release 0.5.0 has no expiry, and keeps its inputs only once it has the label.
                Jobs.kind(task).ifPresent(kind -> patch.withObject("/metadata/labels").put(JobLabel.NAME, kind));
                api.patch(TaskPaths.of(task), patch);
                context.terminal().line("swarmtask.swarm.claudeflow.io/" + task.name() + " kept");
            }
        }
    }

    @Command(name = "approve", description = "Approve a tool call that is waiting for approval. It runs with exactly the requested arguments.")
    void approve(@Mixin ApprovalOptions call) throws InterruptedException {
        call.decide(context, true);
    }

    @Command(name = "reject", description = "Reject a tool call that is waiting for approval. The conversation continues without it.")
    void reject(@Mixin ApprovalOptions call) throws InterruptedException {
        call.decide(context, false);
    }
}
