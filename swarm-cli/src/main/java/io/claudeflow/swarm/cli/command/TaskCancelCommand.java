package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.task.Tasks;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm task cancel}. */
@Command(name = "cancel", description = "Cancel unfinished tasks. This cannot be undone.")
public final class TaskCancelCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private CommonOptions common = new CommonOptions();
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(arity = "1..*", paramLabel = "TASK", description = "The names of the tasks.")
    private List<String> names = List.of();

    public TaskCancelCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var api = where.server.open(context)) {
            var tasks = new Tasks(api, where.of(api));
            for (var name : names) {
                if (tasks.cancel(name)) {
                    context.terminal().line("swarmtask.swarm.claudeflow.io/" + name + " cancelled");
                } else {
                    context.terminal().say("swarmtask/" + name + " has ended already");
                }
            }
            return ExitCode.OK;
        }
    }
}
