package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code swarm autoscale}, the parent of the autoscale commands. */
@Command(name = "autoscale", description = "Explain the autoscaler's decisions, and try a policy on a trace.")
public final class AutoscaleCommand implements Callable<Integer> {
    @Mixin
    private CommonOptions common = new CommonOptions();
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getOut());
        return ExitCode.USAGE;
    }
}
