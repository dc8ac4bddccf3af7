package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.decision.Decisions;
import io.claudeflow.swarm.cli.decision.Explanation;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm decision explain}. */
@Command(name = "explain", description = "Say why a decision came out as it did: the rules, the count, and who voted how and why.")
public final class DecisionExplainCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private CommonOptions common = new CommonOptions();
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "ID", description = "Of the decision.")
    private String id = "";

    public DecisionExplainCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var hivemind = where.hivemind(context)) {
            var ballots = hivemind.get(Decisions.path(id) + "/ballots");
            Explanation.reasons(hivemind.get(Decisions.path(id)), ballots).forEach(context.terminal()::line);
            return ExitCode.OK;
        }
    }
}
