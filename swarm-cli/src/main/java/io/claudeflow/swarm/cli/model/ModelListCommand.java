package io.claudeflow.swarm.cli.model;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code swarm model list}. */
@Command(name = "list", aliases = "ls", description = "List the models.")
public final class ModelListCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    public ModelListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).list(neural.list());
            return ExitCode.OK;
        }
    }
}
