package io.claudeflow.swarm.cli.task.patch;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.jobs.patch.TaskDiff;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task diff}. */
@Command(name = "diff", description = {"Print what a task has changed in its inputs, as a patch for git apply.",
    "Run it in the folder from which the task was submitted.",
    "A patch that the swarm distrusts is only shown for reading, with exit code 1, until you say yes."})
public final class TaskDiffCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = "--step", paramLabel = "NAME", description = "Only the changes of this subtask, or of a candidate such as candidate/0.")
    private @Nullable String step;

    @Option(names = "--apply", description = "Write the changes to the files of this folder instead: all of them, or none if one has changed since the task began.")
    private boolean apply;

    @Option(names = "--yes", description = "Print or apply a patch although the swarm distrusts it. Read the patch first.")
    private boolean yes;

    public TaskDiffCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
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
}
