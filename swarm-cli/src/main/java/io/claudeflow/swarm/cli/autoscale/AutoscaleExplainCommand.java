package io.claudeflow.swarm.cli.autoscale;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm autoscale explain}. */
@Command(name = "explain", description = "Show how many agents each metric asks for, and what limits the swarm's size.")
public final class AutoscaleExplainCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Option(names = "--at", paramLabel = "TIME", description = "Explain an earlier decision: 10m for ten minutes ago, or a time such as 2030-01-31T14:05:00Z.")
    private @Nullable String at;

    public AutoscaleExplainCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var autoscaler = where.autoscaler(context)) {
            ScalingPrinter.decision(context.terminal(), autoscaler.decision(at));
            return ExitCode.OK;
        }
    }
}
