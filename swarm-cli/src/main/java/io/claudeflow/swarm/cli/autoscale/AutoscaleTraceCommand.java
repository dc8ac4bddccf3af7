package io.claudeflow.swarm.cli.autoscale;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code swarm autoscale trace}. */
@Command(name = "trace", description = "Print the arrival time and duration of the most recent steps, as CSV.")
public final class AutoscaleTraceCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    public AutoscaleTraceCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var autoscaler = where.autoscaler(context)) {
            context.terminal().line(autoscaler.trace().strip());
            return ExitCode.OK;
        }
    }
}
