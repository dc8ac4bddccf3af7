package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.kit.release.Release;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code swarm version}. */
@Command(name = "version", description = "Print the version of swarm and of its Java runtime.")
final class VersionCommand implements Callable<Integer> {
    private final CommandContext context;
    public VersionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        context.terminal()
                .line("swarm " + Release.VERSION + ", Java " + Runtime.version()
                        + ", API swarm.claudeflow.io/v1alpha1");
        return ExitCode.OK;
    }
}
