package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code swarm model}, the parent of the model commands. */
@Command(name = "model", description = "List, push, run, train and roll back the models of a swarm.")
public final class ModelCommand implements Callable<Integer> {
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
