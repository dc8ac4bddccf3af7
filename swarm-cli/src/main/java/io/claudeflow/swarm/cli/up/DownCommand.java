package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.SwarmOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm down}. */
@Command(name = "down", description = "Stop a running local swarm. Its state is kept for the next 'swarm up'.")
public final class DownCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private SwarmOptions swarm = new SwarmOptions();
    @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "30s", description = "How long to wait for the swarm to stop before killing it. Default: 30s.", converter = DurationConverter.class)
    private Duration timeout = Duration.ofSeconds(30);

    public DownCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        new SwarmShutdown(swarm.data(context), context).run(timeout);
        return ExitCode.OK;
    }
}
