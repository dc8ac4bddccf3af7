package io.claudeflow.swarm.cli.model;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm model rollback}. */
@Command(name = "rollback", description = "Send all requests to an earlier version.")
public final class ModelRollbackCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.")
    private String model = "";

    @Option(names = "--to", paramLabel = "VERSION", description = "The version to switch to, which may also be a later one. Default: the previous version.")
    private @Nullable String to;

    public ModelRollbackCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).versions(neural.rollBack(model, to));
            return ExitCode.OK;
        }
    }
}
