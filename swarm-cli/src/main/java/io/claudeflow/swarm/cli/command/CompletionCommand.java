package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.Cli;
import io.claudeflow.swarm.cli.CommandContext;
import io.claudeflow.swarm.cli.ExitCode;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm completion}. */
@Command(name = "completion", description = {"Print a completion script.", "bash: source <(swarm completion bash)",
    "zsh: source <(swarm completion zsh)"})
public final class CompletionCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private CommonOptions common = new CommonOptions();
    @Parameters(paramLabel = "SHELL", description = "${COMPLETION-CANDIDATES}.")
    private For kind = For.BASH;

    public CompletionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var script = AutoComplete.bash("swarm", Cli.commandLine(context));
        context.terminal().text(kind == For.ZSH ? "autoload -U +X bashcompinit && bashcompinit\n" + script : script);
        return ExitCode.OK;
    }

    private enum For {
        BASH, ZSH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
