package io.claudeflow.swarm.cli.task.result;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.table.TableFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task wait}. */
@Command(name = "wait", description = "Wait until a task has ended. It prints the result and exits as 'swarm task submit --wait' does.")
public final class TaskWaitCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = "--wait-timeout", paramLabel = "TIME", description = "Maximum time to wait for the task. Default: no limit.", converter = DurationConverter.class)
    private @Nullable Duration timeout;

    @Option(names = "--output", paramLabel = "FILE", description = "Write the table of the items to this .csv, .xlsx or .jsonl file.")
    private @Nullable Path output;

    public TaskWaitCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var table = output == null ? null : new TableFile(context.resolve(output));
        try (var api = where.api(context)) {
            return new TaskOutput(api, context.terminal(), null, table).await(where, name, timeout);
        }
    }
}
