package io.claudeflow.swarm.cli.decision;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm decision show}. */
@Command(name = "show", description = "Show the current state of a decision: who may vote, who has voted, and the outcome.")
public final class DecisionShowCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "ID", description = "The id of the decision.")
    private String id = "";
    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", defaultValue = "text", description = "text or json. Default: text.")
    private Format output = Format.text;

    /** Spelled as on the command line. */
    enum Format {
        text,
        json
    }

    public DecisionShowCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var hivemind = where.hivemind(context)) {
            var decision = hivemind.get(Decisions.path(id));
            if (output == Format.json) {
                context.terminal().line(decision.toPrettyString());
            } else {
                Explanation.facts(decision).forEach(context.terminal()::line);
            }
            return ExitCode.OK;
        }
    }
}
