package io.claudeflow.swarm.cli.status;

import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code swarm status}. */
@Command(name = "status", description = "Show an overview: clusters, agents by type, tasks by phase, jobs, and any problems.")
public final class StatusCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();

    public StatusCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.server.open(context)) {
            new StatusPrinter(context.terminal(), where.namespace).print(api);
            return ExitCode.OK;
        }
    }
}
