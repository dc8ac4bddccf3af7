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

/** {@code swarm memory get}. */
@Command(name = "get", description = "Print the value of an entry exactly as it is stored.")
public final class MemoryGetCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "NAMESPACE/KEY", description = "The namespace and key of the entry. A key may contain slashes.")
    private String key = "";
    @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may read all entries.")
    private @Nullable String agent;

    public MemoryGetCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var memory = where.memory(context, agent)) {
            var value = memory.get(key);
            context.terminal().bytes(value, value.length);
            return ExitCode.OK;
        }
    }
}
