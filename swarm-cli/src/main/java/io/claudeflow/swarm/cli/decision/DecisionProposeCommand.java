package io.claudeflow.swarm.cli.decision;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm decision propose}. */
@Command(name = "propose", description = {"Put a question to a vote of the agents, and print the decision's id.",
    "With --wait it prints who has voted to standard error and the outcome to standard output. It exits with 0 "
            + "if the proposal was approved or an option was selected, and with 1 otherwise.",
    "For example: swarm decision propose 'Deploy?' --set mode=unanimous --wait"})
public final class DecisionProposeCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "QUESTION", description = "The question to decide.")
    private String question = "";
    @Option(names = "--option", paramLabel = "NAME", description = "An option to vote for; give at least two. Without options, the vote is yes ('for') or no ('against').")
    private List<String> options = List.of();
    @Option(names = "--set", paramLabel = "FIELD=VALUE", description = "Override a field of the cluster's spec.consensus, for example mode=queen, threshold=0.75, "
            + "deadline=30s or voters.max=5; may be repeated. Default: the cluster's settings.")
    private Map<String, String> rules = Map.of();
    @Option(names = {"-w", "--wait"}, description = "Wait for the outcome.")
    private boolean wait;

    public DecisionProposeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var body = JsonNodeFactory.instance.objectNode();
        body.put("question", question);
        if (!options.isEmpty()) {
            var names = body.putArray("options");
            options.forEach(name -> names.addObject().put("name", name));
        }
        if (!rules.isEmpty()) {
            rules.forEach(body.putObject("consensus")::put);
        }
        try (var hivemind = where.hivemind(context)) {
            var decisions = new Decisions(hivemind, context.terminal());
            var id = hivemind.post(Decisions.PATH, body).path("id").asText();
            if (wait) {
                context.terminal().say("decision " + id);
                return decisions.await(id);
            }
            context.terminal().line(id);
            return ExitCode.OK;
        }
    }
}
