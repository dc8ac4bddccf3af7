package io.claudeflow.swarm.cli.logs;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.logs.StoredLogs;
import io.claudeflow.swarm.client.logs.TaskLog;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task logs}. */
@Command(name = "logs", description = "Print a task's output, attempt by attempt. A shared memory keeps it for a week.")
public final class TaskLogsCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String task = "";
    @Option(names = {"-f", "--follow"}, description = "Keep printing until the task has ended.")
    private boolean follow;
    @Option(names = "--prefix", description = "Each line behind its agent, attempt and item.")
    private boolean prefix;

    @Option(names = "--item", paramLabel = "ITEM", description = "Print only the output of this item, this subtask, or SUBTASK/ITEM.")
    private @Nullable String item;

    public TaskLogsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context); var stored = new StoredLogs(api, () -> where.named(api, task))) {
            var log = TaskLog.of(api, where.namespace(api), context.terminal(), task, stored, item, prefix);
            if (follow) {
                log.follow();
            } else {
                log.print();
            }
            return ExitCode.OK;
        }
    }
}
