package io.claudeflow.swarm.cli.task.result;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.ArtifactDownload;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task download}. */
@Command(name = "download", description = "Download the files that a task has produced (spec.artifacts), and print their paths. Existing files with the same names are overwritten.")
public final class TaskDownloadCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = "--to", paramLabel = "DIR", description = "The destination folder, which is created if needed. Default: a folder with the task's name.")
    private @Nullable Path to;

    public TaskDownloadCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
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
            return ExitCode.OK;
        }
    }
}
