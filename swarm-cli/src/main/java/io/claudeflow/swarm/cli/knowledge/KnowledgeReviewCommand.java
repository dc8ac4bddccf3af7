package io.claudeflow.swarm.cli.knowledge;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm knowledge confirm}, {@code dispute} and {@code retract}. */
public abstract sealed class KnowledgeReviewCommand implements Callable<Integer> {
    private final CommandContext context;
    private final String verb;

    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(index = "0", paramLabel = "ID", description = "The id of a finding.")
    private String id = "";
    @Parameters(index = "1..*", paramLabel = "REASON", description = "The reason.")
    private List<String> reason = new ArrayList<>();

    private KnowledgeReviewCommand(CommandContext context, String verb) {
        this.context = context;
        this.verb = verb;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var knowledge = where.knowledge(context)) {
            context.terminal()
                    .line(id + " is " + knowledge.review(id, verb, String.join(" ", reason)).path("status").asText());
            return ExitCode.OK;
        }
    }

    @Command(name = "confirm", description = "Mark a finding as correct. This outweighs the reviews of agents.")
    public static final class Confirm extends KnowledgeReviewCommand {
        public Confirm(CommandContext context) {
            super(context, "confirm");
        }
    }

    @Command(name = "dispute", description = "Mark a finding as wrong, and give a reason. This outweighs the reviews of agents.")
    public static final class Dispute extends KnowledgeReviewCommand {
        public Dispute(CommandContext context) {
            super(context, "dispute");
        }
    }

    @Command(name = "retract", description = "Withdraw a finding permanently. Agents no longer recall it.")
    public static final class Retract extends KnowledgeReviewCommand {
        public Retract(CommandContext context) {
            super(context, "retract");
        }
    }
}
