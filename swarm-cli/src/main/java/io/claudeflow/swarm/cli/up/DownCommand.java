package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.SwarmOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.localswarm.up.SwarmShutdown;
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
        var data = swarm.data(context);
        var outcome = new SwarmShutdown(data, context).run(timeout)
                .map(took -> "has stopped after " + Age.waited(took) + ".\nIts state is kept. To start it again:\n  "
                        + context.command() + " up" + data.option())
                .orElse("has already stopped. Its state is kept.");
        context.terminal().line("the swarm in " + data.path() + " " + outcome);
        return ExitCode.OK;
    }
}
