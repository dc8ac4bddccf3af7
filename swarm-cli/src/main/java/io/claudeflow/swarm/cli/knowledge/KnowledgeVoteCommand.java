package io.claudeflow.swarm.cli.knowledge;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm knowledge vote}. */
@Command(name = "vote", description = {"Let the agents vote on a finding, and print the id of the decision.",
    "The outcome Approved confirms the finding, and Rejected disputes it."})
public final class KnowledgeVoteCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(index = "0", paramLabel = "ID", description = "The id of a finding.")
    private String id = "";

    public KnowledgeVoteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var knowledge = where.knowledge(context)) {
            context.terminal().line(knowledge.review(id, "vote", "").path("decision").asText());
            return ExitCode.OK;
        }
    }
}
