package io.claudeflow.swarm.cli.decision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.options.TextOrJson;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.decision.Recount;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm decision}. Each annotated method is a command. */
@Command(description = "Put questions to a vote of the agents, and inspect the votes and outcomes.")
public record DecisionCommands(CommandContext context) {
    @Command(name = "propose", description = {"Put a question to a vote of the agents, and print the decision's id.",
        "With --wait it prints who has voted to standard error and the outcome to standard output. It exits with 0 "
                + "if the proposal was approved or an option was selected, and with 1 otherwise.",
        "For example: swarm decision propose 'Deploy?' --set mode=unanimous --wait"})
    int propose(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "QUESTION", description = "The question to decide.") String question,
            @Option(names = "--option", paramLabel = "NAME", description = "An option to vote for; give at least two. Without options, the vote is yes ('for') or no ('against').") @Nullable List<String> options,
            @Option(names = "--set", paramLabel = "FIELD=VALUE", description = "Override a field of the cluster's spec.consensus, for example mode=queen, threshold=0.75, "
                    + "deadline=30s or voters.max=5; may be repeated. Default: the cluster's settings.") @Nullable Map<String, String> rules,
            @Option(names = {"-w", "--wait"}, description = "Wait for the outcome.") boolean wait)
            throws InterruptedException {
        var body = JsonNodeFactory.instance.objectNode();
        body.put("question", question);
        if (options != null) {
            var names = body.putArray("options");
            options.forEach(name -> names.addObject().put("name", name));
        }
        if (rules != null) {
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

    @Command(name = "vote", description = {
        "Vote on behalf of an agent, and print the ballot's receipt: its position among the ballots and its hash.",
        "For example: swarm decision vote ID for --agent researcher-0 --reason 'the tests are green'"})
    void vote(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "ID", description = "The id of the decision.") String id,
            @Parameters(index = "1", paramLabel = "CHOICE", description = "The vote: for, against, an option's name, abstain, or a ranking such as 'b > a > c'.") String choice,
            @Option(names = "--agent", paramLabel = "NAME", required = true, description = "The agent that casts the vote.") String agent,
            @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "The reason for the vote. Others can read it once the decision is made.") String reason)
            throws InterruptedException {
        var vote = JsonNodeFactory.instance.objectNode().put("choice", choice).put("reason", reason);
        try (var hivemind = where.hivemind(context, agent)) {
            var receipt = hivemind.post(Decisions.path(id) + "/ballots", vote);
            context.terminal().line(receipt.path("index").asText() + " " + receipt.path("hash").asText());
        }
    }

    @Command(name = "list", aliases = "ls", description = "List decisions, newest first.")
    void list(@Mixin ServiceOptions where,
            @Option(names = "--state", paramLabel = "STATE", description = "List only decisions in this state: Scheduled, Open, Provisional or Closed.") @Nullable String state)
            throws InterruptedException {
        try (var hivemind = where.hivemind(context)) {
            var query = state == null ? "" : KubeApi.query(Map.of("state", state));
            var rows = new ArrayList<List<String>>();
            rows.add(List.of("ID", "STATE", "OUTCOME", "VOTED", "QUESTION"));
            hivemind.get(Decisions.PATH + query).path("decisions").forEach(one -> rows.add(Decisions.row(one)));
            Columns.print(context.terminal(), rows);
        }
    }

    @Command(name = "show", description = "Show the current state of a decision: who may vote, who has voted, and the outcome.")
    void show(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "ID", description = "The id of the decision.") String id,
            @Option(names = {"-o",
                "--output"}, paramLabel = "FORMAT", defaultValue = "text", description = "text or json. Default: text.") TextOrJson output)
            throws InterruptedException {
        try (var hivemind = where.hivemind(context)) {
            var decision = hivemind.get(Decisions.path(id));
            if (output == TextOrJson.json) {
                context.terminal().line(decision.toPrettyString());
            } else {
                Explanation.facts(decision).forEach(context.terminal()::line);
            }
        }
    }

    @Command(name = "watch", description = {"Follow a decision until it ends, and print the outcome.",
        "Exits with 0 if the proposal was approved or an option was selected, and with 1 otherwise."})
    int watch(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "ID", description = "The id of the decision.") String id)
            throws InterruptedException {
        try (var hivemind = where.hivemind(context)) {
            return new Decisions(hivemind, context.terminal()).await(id);
        }
    }

    @Command(name = "explain", description = "Explain the outcome of a decision: the rules, the tally, and each agent's vote and reason.")
    void explain(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "ID", description = "The id of the decision, or the name of its SwarmTask.") String id)
            throws InterruptedException {
        try (var api = where.api(context)) {
            var task = task(where, api, id);
            try (var hivemind = task == null ? where.hivemind(context) : Services.hivemind(api, task.swarm())) {
                var path = Decisions.path(task == null ? id : task.uid());
                var ballots = hivemind.get(path + "/ballots");
                Explanation.reasons(hivemind.get(path), ballots).forEach(context.terminal()::line);
            }
        }
    }

    /** Null: the decision is not that of a task. */
    private static @Nullable NamedTask task(ServiceOptions where, KubeApi api, String id) throws InterruptedException {
        try {
            return where.named(api, id);
        } catch (SwarmException e) {
            if (!e.code().equals(ErrorCode.NOT_FOUND)) {
                throw e;
            }
            return null;
        }
    }

    @Command(name = "recount", description = {
        "Recount a decision's ballots locally, and compare with the recorded tally.",
        "Exits with 1 if a ballot is missing or was changed, or if the tally differs.",
        "For example, to recount offline: swarm decision recount ID --export > vote.json, and later swarm decision recount -f "
                + "vote.json"})
    int recount(@Mixin ServiceOptions where,
            @Parameters(arity = "0..1", paramLabel = "ID", description = "The id of the decision.") @Nullable String id,
            @Option(names = {"-f",
                "--filename"}, paramLabel = "FILE", description = "Recount from a file with the output of --export.") @Nullable Path file,
            @Option(names = "--export", description = "Print everything that a recount needs, instead of counting.") boolean export)
            throws InterruptedException {
        var ballots = ballots(where, id, file);
        if (export) {
            context.terminal().line(ballots.toPrettyString());
            return ExitCode.OK;
        }
        var recount = Recount.of(ballots);
        recount.lines().forEach(context.terminal()::line);
        return recount.right() ? ExitCode.OK : ExitCode.FAILED;
    }

    private JsonNode ballots(ServiceOptions where, @Nullable String id, @Nullable Path file)
            throws InterruptedException {
        Usage.require((id == null) != (file == null), "name a decision's id, or a file with -f");
        if (file != null) {
            var path = context.resolve(file);
            try {
                return new ObjectMapper().readTree(path.toFile());
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.INVALID, file + " cannot be read: " + e.getMessage(), e);
            }
        }
        try (var hivemind = where.hivemind(context)) {
            return hivemind.get(Decisions.path(String.valueOf(id)) + "/ballots");
        }
    }
}
