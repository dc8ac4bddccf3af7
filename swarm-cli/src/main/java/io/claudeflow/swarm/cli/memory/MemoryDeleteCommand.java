package io.claudeflow.swarm.cli.memory;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm memory delete}. */
@Command(name = "delete", description = "Delete an entry.")
public final class MemoryDeleteCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "NAMESPACE/KEY", description = "The namespace and key of the entry.")
    private String key = "";
    @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may delete all entries.")
    private @Nullable String agent;

    public MemoryDeleteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var memory = where.memory(context, agent)) {
            memory.delete(key);
            context.terminal().line(key + " deleted");
            return ExitCode.OK;
        }
    }
}
