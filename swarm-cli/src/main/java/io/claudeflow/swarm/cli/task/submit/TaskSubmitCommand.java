package io.claudeflow.swarm.cli.task.submit;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.options.WaitTimeoutOption;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.client.task.TaskDraft;
import io.claudeflow.swarm.jobs.submit.ScriptFile;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code swarm task submit}. */
@Command(name = "submit", customSynopsis = {"swarm task submit [OPTIONS] SCRIPT-FILE",
    "       swarm task submit [OPTIONS] --prompt TEXT",
    "       swarm task submit [OPTIONS] --from TASK",
    "       swarm task submit [OPTIONS] -- COMMAND [ARGUMENT…]"}, description = {
        "Submit a script or a command for an agent of the swarm to run.",
        "With --wait it prints progress to standard error and the result to standard output. It exits with 0 if the "
                + "task completed, with the script's own exit code if the script failed, with 1 if an item, a subtask, a repository or a pull request failed, with 124 if the task "
                + "exceeded its --timeout, and with 1 if it was cancelled or lost. Every swarm command also uses the codes "
                + "2 to 5, so use 10 to 120 in your script if you need to tell them apart."}, exitCodeList = {
                    "0:submitted; with --wait: completed", "1:failed; with --wait: cancelled or lost",
                    "2:the command line or a file is wrong",
                    "3:no API server answers (usually: no local swarm is running)",
                    "4:no SwarmCluster is there to do it", "5:--wait-timeout is over; the task goes on",
                    "124:with --wait: the task ran into its --timeout", "130:interrupted by Ctrl-C; the task goes on",
                    "other:with --wait: the script's own exit code"})
public final class TaskSubmitCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(arity = "0..*", paramLabel = "SCRIPT-FILE or COMMAND", description = "A script file (- for standard input), or -- followed by a command and its arguments, which runs where the swarm "
            + "was started, or among its inputs.")
    private List<String> words = List.of();
    @Mixin
    private TaskOptions options = new TaskOptions();
    @Mixin
    private WaitTimeoutOption waitTimeout = new WaitTimeoutOption();
    @Spec
    private CommandSpec spec = CommandSpec.create();

    public TaskSubmitCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        parametersOnce();
        var request = options.read(context);
        request.cluster = where.selection().cluster();
        if (!words.isEmpty()) {
            readScript(request);
        } else if (request.from != null && request.model.prompt == null) {
            request.namePrefix = TaskDraft.prefixOf(request.from);
        }
        if (request.items.sample != null) {
            // A sample leaves the name free for the task with all items.
            request.name = null;
            request.namePrefix = "sample-";
        }
        var task = request.build();
        var submission = new Submission(task, context);
        var target = where.selection().target(context);
        try (var api = KubeApi.open(target)) {
            var submitted = submission.submit(target, api, where.namespace(api));
            options.warnOfUnreadInput(context.terminal());
            if (runsInStartFolder(task) && !Boolean.TRUE.equals(request.sandbox)) {
                startDirectory(target)
                        .filter(start -> !start.equals(context.directory()))
                        .ifPresent(start -> context.terminal()
                                .say("swarm: the command runs in " + start
                                        + ", where the swarm was started; --input . gives it a copy of this folder"));
            }
            return new TaskOutput(api, context.terminal(), submitted.sample(), task.items().outputFile(context))
                    .submitted(submitted.swarm(), submitted.task(), submitted.created(), task.waits(),
                            waitTimeout.limit);
        }
    }

    private void readScript(TaskRequest.Builder request) {
        require(request.model.prompt == null, TaskRequest.SCRIPT_OR_PROMPT
                + (request.items.each == null ? "" : "; put the pattern of --each in quotes"));
        require(isCommand() || words.size() == 1, "more than one script file was named (" + String.join(" ", words)
                + "); for a command with arguments put -- before it");
        request.namePrefix = TaskDraft.prefixOf(words.getFirst());
        if (isCommand()) {
            request.script = runsInStartFolder(request.build()) ? TaskDraft.script(words) : TaskDraft.line(words);
        } else {
            request.script = ScriptFile.read(context, words.getFirst());
        }
    }

    private boolean isCommand() {
        return !words.isEmpty() && spec.commandLine().getParseResult().originalArgs().contains("--");
    }

    /** A command without inputs runs in the folder in which the swarm was started. */
    private boolean runsInStartFolder(TaskRequest request) {
        return isCommand() && !request.hasFiles() && request.from() == null;
    }

    /** Rejects a parameter that is given twice, because one of its values would be lost. */
    private void parametersOnce() {
        var option = spec.commandLine().getParseResult().matchedOption("--param");
        var names = new HashSet<String>();
        for (var given : option == null ? List.<String>of() : option.originalStringValues()) {
            var name = given.split("=", 2)[0];
            require(names.add(name), "--param " + name + " is given twice; say it once");
        }
    }

    /** Returns the folder in which the swarm was started, if it is a local one. */
    private static Optional<Path> startDirectory(KubeTarget target) {
        return target.localSwarm()
                .flatMap(data -> RunRecord.running(data.runRecord()))
                .map(RunRecord::directory)
                .filter(directory -> !directory.isEmpty())
                .map(Path::of);
    }
}
