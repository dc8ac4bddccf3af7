package io.claudeflow.swarm.cli.model;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code swarm model rounds}. */
@Command(name = "rounds", description = "Show the last rounds of synchronisation, and whether all replicas have the same versions.")
public final class ModelRoundsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    public ModelRoundsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).rounds(neural.sync());
            return ExitCode.OK;
        }
    }
}
