package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.logs.TaskLog;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task logs}. */
@Command(name = "logs", description = "Print a task's output, taken from the logs of the agents that ran it.")
public final class TaskLogsCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private CommonOptions common = new CommonOptions();
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(paramLabel = "TASK", description = "The name of the task.")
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
        try (var api = where.server.open(context)) {
            var log = new TaskLog(api, context.terminal(), where.of(api), task, item, prefix);
            if (follow) {
                log.follow();
            } else {
                log.print();
            }
            return ExitCode.OK;
        }
    }
}
