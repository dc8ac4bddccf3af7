package io.claudeflow.swarm.cli.knowledge;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.corrections.CorrectionStore;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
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
        if (Correction.isId(id)) {
            Usage.require(verb.equals("retract"), id + " is a correction, which can only be retracted");
            return retractCorrections();
        }
        try (var knowledge = where.knowledge(context)) {
            context.terminal()
                    .line(id + " is " + knowledge.review(id, verb, String.join(" ", reason)).path("status").asText());
            return ExitCode.OK;
        }
    }

    private int retractCorrections() throws InterruptedException {
        var ids = new LinkedHashSet<>(List.of(id));
        ids.addAll(reason);
        Usage.require(ids.stream().allMatch(Correction::isId),
                "a correction is retracted without a reason; give only ids");
        try (var api = where.api(context);
                var memory = Services.memory(api, where.cluster(api))) {
            var retracted = new CorrectionStore(memory, api.person()).retract(ids);
            ids.stream().filter(retracted::contains).forEach(one -> context.terminal().line(one + " is retracted"));
            ids.removeAll(retracted);
            if (!ids.isEmpty()) {
                throw new SwarmException(ErrorCode.NOT_FOUND, api.person() + " has no correction "
                        + String.join(", ", ids) + "; see: swarm knowledge corrections");
            }
        }
        return ExitCode.OK;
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

    @Command(name = "retract", description = {"Withdraw a finding permanently. Agents no longer recall it.",
        "With the ids of one or more corrections, withdraw those, and what they have taught."})
    public static final class Retract extends KnowledgeReviewCommand {
        public Retract(CommandContext context) {
            super(context, "retract");
        }
    }
}
