package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code swarm completion}. */
@Command(name = "completion", description = {"Print a completion script.", "bash: source <(swarm completion bash)",
    "zsh: source <(swarm completion zsh)"})
final class CompletionCommand implements Callable<Integer> {
    private final CommandContext context;
    private final Supplier<CommandLine> commandLine;
    @Parameters(paramLabel = "SHELL", description = "${COMPLETION-CANDIDATES}.")
    private For kind = For.BASH;

    /** @param commandLine creates the command line with all commands */
    public CompletionCommand(CommandContext context, Supplier<CommandLine> commandLine) {
        this.context = context;
        this.commandLine = commandLine;
    }

    @Override
    public Integer call() {
        var script = AutoComplete.bash("swarm", commandLine.get());
        context.terminal().text(kind == For.ZSH ? "autoload -U +X bashcompinit && bashcompinit\n" + script : script);
        return ExitCode.OK;
    }

    private enum For {
        BASH,
        ZSH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
