package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.status.Overview;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code swarm status}. */
@Command(name = "status", description = "One screen: clusters, agents by type, tasks by phase, and what is not fine.")
public final class StatusCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private CommonOptions common = new CommonOptions();
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();

    public StatusCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var api = where.server.open(context)) {
            context.terminal().line("API server " + api.address());
            Overview.read(api, where.namespace, Clock.systemUTC()).print(context.terminal());
            return ExitCode.OK;
        }
    }
}
