package io.claudeflow.swarm.cli.decision;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm decision watch}. */
@Command(name = "watch", description = {"Follow a decision until it ends, and print the outcome.",
    "Exits with 0 if the proposal was approved or an option was selected, and with 1 otherwise."})
public final class DecisionWatchCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "ID", description = "The id of the decision.")
    private String id = "";

    public DecisionWatchCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var hivemind = where.hivemind(context)) {
            return new Decisions(hivemind, context.terminal()).await(id);
        }
    }
}
