package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.options.WaitTimeoutOption;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.jobs.run.JobReport;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of both commands that say where and how a job runs. */
final class JobOptions {
    /** A program sets this variable if it deletes the report when the command has ended. */
    private static final String TEMPORARY_REPORT = "SWARM_TEMPORARY_REPORT";

    @Mixin
    private ModelOptions model = new ModelOptions();
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Option(names = "--report", paramLabel = "FILE", description = "Also write the outcome to this file, as JSON for programs.")
    private @Nullable Path report;
    @Option(names = "--dry-run", description = "Print the SwarmTask, and start nothing.")
    boolean dryRun;
    @Mixin
    WaitTimeoutOption waitTimeout = new WaitTimeoutOption();

    /** Throws Invalid if the report could not be written, so that this is known before any model is paid. */
    JobRunner runner(CommandContext context) {
        if (report != null) {
            Usage.requireWritable("--report", context.resolve(report));
        }
        return new JobRunner(context, model.source(where.selection(), List.of()));
    }

    /** Prints the SwarmTask of a dry run. */
    void preview(Submission submission, Terminal terminal) {
        terminal.text(Documents.yaml(submission.with(task -> {
            task.cluster = where.selection().cluster();
            task.models = model.typedNames();
        }).preview()));
        terminal.say("This is a dry run, so the task lacks its uploads, borrowed dependencies and tokens for git."
                + (submission.request().defaultCost() == null
                        ? ""
                        : " Its default budget does not follow from the swarm's prices."));
    }

    /** The command that ends the job as this one would have. */
    String waitCommand(KubeObject task, WaitCommand ending, CommandContext context) {
        var selected = where.selection();
        return ending.with("--report", report == null || context.variable(TEMPORARY_REPORT) != null ? null : report)
                .with("--swarm", selected.name())
                .with("--data-dir", selected.dataDirectory())
                .with("--kubeconfig", selected.kubeconfig())
                .with("--namespace", selected.namespace())
                .of(task);
    }

    /** Writes the report if one was asked for, and returns the exit code. */
    int finish(JobReport ended, CommandContext context) {
        return finish(ended, report, context);
    }

    static int finish(JobReport ended, @Nullable Path report, CommandContext context) {
        if (report != null) {
            try {
                ended.write(context.resolve(report));
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.EXHAUSTED,
                        "--report: " + report + " was not written: " + e.getMessage(), e);
            }
        }
        return ended.exitCode();
    }
}
