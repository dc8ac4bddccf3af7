package io.claudeflow.swarm.cli.task;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.TaskCancellation;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm task cancel}. */
@Command(name = "cancel", description = "Cancel unfinished tasks. 'swarm task retry' runs their remaining steps.")
public final class TaskCancelCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(arity = "1..*", paramLabel = "TASK", description = "Their names or their UIDs.")
    private List<String> names = List.of();

    public TaskCancelCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            for (var name : names) {
                new TaskCancellation(api, where.namespace(api), context.terminal(), context.terminal()::line)
                        .cancel(name, () -> where.named(api, name));
            }
            return ExitCode.OK;
        }
    }
}
