package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.options.WaitTimeoutOption;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.cli.task.table.AnswerTable;
import io.claudeflow.swarm.cli.task.table.OutputOption;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskFolder;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.extract.ExtractJob;
import io.claudeflow.swarm.jobs.extract.ExtractReport;
import io.claudeflow.swarm.jobs.fix.FixDelivery;
import io.claudeflow.swarm.jobs.fix.FixJob;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.run.SwarmSource;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.localswarm.up.AutoStart;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task wait}. */
@Command(name = "wait", description = {
    "Wait until a task has ended. It prints the result and exits as 'swarm task submit --wait' does.",
    "It resumes your interrupted 'swarm fix' or 'swarm extract', and starts the local swarm for that."})
public final class TaskWaitCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Mixin
    private WaitTimeoutOption timeout = new WaitTimeoutOption();

    @Mixin
    private OutputOption output = new OutputOption();
    @Option(names = "--patch", description = "End as 'swarm fix' does, with the patch.")
    private boolean patch;

    @Option(names = "--folder", paramLabel = "DIR", description = "The folder that 'swarm fix' has worked on. Default: the current one. It implies --patch.")
    private @Nullable Path folder;

    @Option(names = "--apply", description = "Write the patch to the files of that folder without asking, unless the swarm distrusts it. It implies --patch.")
    private boolean apply;

    @Option(names = "--report", paramLabel = "FILE", description = "Also write the outcome of a job to this file, as JSON for programs.")
    private @Nullable Path report;

    public TaskWaitCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var path = output.path();
        var table = path == null ? null : new TableFile(context.resolve(path));
        if (report != null) {
            Usage.requireWritable("--report", context.resolve(report));
        }
        var stopped = where.selection()
                .localData(context)
                .filter(data -> Files.exists(data.kubeconfig()) && RunRecord.running(data.runRecord()).isEmpty());
        if (stopped.isPresent()) {
            new AutoStart(context, stopped.get()).ensureRunning();
        }
        try (var api = where.api(context)) {
            if (stopped.isPresent()) {
                for (var cluster : api.list(TaskPaths.clusters(where.namespace(api)))) {
                    new AutoStart(context, stopped.get()).awaitReady(api, cluster);
                }
            }
            return patch || folder != null || apply || report != null
                    || new Tasks(api, where.namespace(api)).find(name).flatMap(TablePart::of).isPresent()
                            ? endJob(api, table)
                            : new TaskOutput(api, context.terminal(), null, table).await(where, name, timeout.limit);
        }
    }

    private int endJob(KubeApi api, @Nullable TableFile table) throws InterruptedException {
        var terminal = context.terminal();
        var task = new Tasks(api, where.namespace(api)).get(name);
        var job = Jobs.kind(task).orElse("");
        boolean fixes = job.equals(JobLabel.FIX);
        Usage.require(fixes || !patch && folder == null && !apply,
                "--patch, --folder and --apply need a task of 'swarm fix'; for the changes of another one, run: swarm task diff "
                        + task.name());
        Usage.require(!job.isEmpty(), "--report needs a task of 'swarm fix' or 'swarm extract'");
        Usage.require(!fixes || table == null, "--output needs a task with items, and 'swarm fix' has none");
        var root = task.map("metadata.annotations").containsKey(TaskFolder.ANNOTATION)
                ? context.resolve(Objects.requireNonNullElse(folder, Path.of("")))
                : null;
        Usage.require(root != null || folder == null && !apply,
                task.name()
                        + " has not got the files of a folder, so --folder and --apply do not go with it; use --patch");
        var ending = new WaitCommand(context).with("--patch", fixes && root == null)
                .with("--folder", root)
                .with("--apply", apply)
                .with("--output", output.path())
                .with("--report", report);
        try (var runner = new JobRunner(context, SwarmSource.running(where.selection()))) {
            runner.jobs().hint(_ -> ending.of(task) + api.selection(task.namespace()));
            if (fixes) {
                var delivered = new FixDelivery(context, apply, new PatchPrinter(terminal))
                        .deliver(FixJob.follow(runner, task.name(), root, timeout.limit));
                return JobOptions.finish(delivered.report(terminal.warnings()), report, context);
            }
            var ended = ExtractJob.follow(runner, task.name(), Objects.requireNonNullElse(table, TableFile.NONE),
                    new AnswerTable(terminal, true), timeout.limit);
            return JobOptions.finish(ExtractReport.of(ended, terminal.warnings()), report, context);
        }
    }
}
