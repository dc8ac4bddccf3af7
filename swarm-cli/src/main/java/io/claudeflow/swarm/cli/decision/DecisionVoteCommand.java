package io.claudeflow.swarm.cli.decision;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm decision vote}. */
@Command(name = "vote", description = {
    "Vote on behalf of an agent, and print the ballot's receipt: its position among the ballots and its hash.",
    "For example: swarm decision vote ID for --agent researcher-0 --reason 'the tests are green'"})
public final class DecisionVoteCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(index = "0", paramLabel = "ID", description = "The id of the decision.")
    private String id = "";
    @Parameters(index = "1", paramLabel = "CHOICE", description = "The vote: for, against, an option's name, abstain, or a ranking such as 'b > a > c'.")
    private String choice = "";
    @Option(names = "--agent", paramLabel = "NAME", required = true, description = "The agent that casts the vote.")
    private String agent = "";
    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "The reason for the vote. Others can read it once the decision is made.")
    private String reason = "";

    public DecisionVoteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var vote = JsonNodeFactory.instance.objectNode().put("choice", choice).put("reason", reason);
        try (var hivemind = where.hivemind(context, agent)) {
            var receipt = hivemind.post(Decisions.path(id) + "/ballots", vote);
            context.terminal().line(receipt.path("index").asText() + " " + receipt.path("hash").asText());
            return ExitCode.OK;
        }
    }
}
