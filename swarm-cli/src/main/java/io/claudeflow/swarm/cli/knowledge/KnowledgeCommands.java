package io.claudeflow.swarm.cli.knowledge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.service.KnowledgeClient;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.corrections.CorrectionStore;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm knowledge}. Each annotated method is a command. */
@Command(description = "Read and review the findings that the agents of a swarm have shared, and your corrections of tables.")
public record KnowledgeCommands(CommandContext context) {
    /** The parameters of the commands that review a finding. */
    static final class Review {
        @Parameters(index = "0", paramLabel = "ID", description = "The id of a finding.")
        String id = "";
        @Parameters(index = "1..*", paramLabel = "REASON", description = "The reason.")
        List<String> reason = List.of();
    }

    @Command(name = "add", description = "Add a finding, and print its id.")
    void add(@Mixin ServiceOptions where,
            @Parameters(arity = "1..*", paramLabel = "TEXT", description = "The text of the finding, at most 4 KiB.") List<String> words,
            @Option(names = "--based-on", paramLabel = "ID", description = "The id of a finding that this one is based on; may be repeated.") @Nullable List<String> bases)
            throws InterruptedException {
        try (var knowledge = where.knowledge(context)) {
            var finding = knowledge.add(String.join(" ", words), Objects.requireNonNullElse(bases, List.of()));
            context.terminal().line(finding.path("id").asText());
        }
    }

    @Command(name = "search", description = {
        "List the findings that are closest in meaning to some words, or the newest ones.",
        "For example: swarm knowledge search why is checkout slow"})
    void search(@Mixin ServiceOptions where,
            @Parameters(arity = "0..*", paramLabel = "WORDS", description = "The words to search for.") @Nullable List<String> words,
            @Option(names = "--limit", paramLabel = "N", defaultValue = "10", description = "Maximum number of results, up to 100. Default: 10.") int limit,
            @Option(names = "--lessons", description = "Search only lessons. The words are compared with the failure that each lesson was learned from.") boolean lessons)
            throws InterruptedException {
        var query = new HashMap<>(Map.of("limit", String.valueOf(limit), "lessons", String.valueOf(lessons)));
        if (words != null) {
            query.put("near", String.join(" ", words));
        }
        try (var knowledge = where.knowledge(context)) {
            new FindingPrinter(context.terminal()).list(knowledge.search(query));
        }
    }

    @Command(name = "show", description = "Show a finding, the findings it is based on, and its reviews.")
    void show(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "ID", description = "The id of a finding.") String id)
            throws InterruptedException {
        try (var knowledge = where.knowledge(context)) {
            var finding = knowledge.get(id);
            var bases = new ArrayList<JsonNode>();
            for (var base : finding.path("basedOn")) {
                bases.add(base(knowledge, base.asText()));
            }
            new FindingPrinter(context.terminal()).show(finding, bases);
        }
    }

    private static JsonNode base(KnowledgeClient knowledge, String id) throws InterruptedException {
        try {
            return knowledge.get(id);
        } catch (SwarmException e) {
            if (!e.code().equals(ErrorCode.NOT_FOUND)) {
                throw e;
            }
            return JsonNodeFactory.instance.objectNode().put("id", id).put("status", "expired");
        }
    }

    @Command(name = "vote", description = {"Let the agents vote on a finding, and print the id of the decision.",
        "The outcome Approved confirms the finding, and Rejected disputes it."})
    void vote(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "ID", description = "The id of a finding.") String id)
            throws InterruptedException {
        try (var knowledge = where.knowledge(context)) {
            context.terminal().line(knowledge.review(id, "vote", "").path("decision").asText());
        }
    }

    @Command(name = "confirm", description = "Mark a finding as correct. This outweighs the reviews of agents.")
    void confirm(@Mixin ServiceOptions where, @Mixin Review review) throws InterruptedException {
        reviewFinding(where, review, "confirm");
    }

    @Command(name = "dispute", description = "Mark a finding as wrong, and give a reason. This outweighs the reviews of agents.")
    void dispute(@Mixin ServiceOptions where, @Mixin Review review) throws InterruptedException {
        reviewFinding(where, review, "dispute");
    }

    @Command(name = "retract", description = {"Withdraw a finding permanently. Agents no longer recall it.",
        "With the ids of one or more corrections, withdraw those, and what they have taught."})
    void retract(@Mixin ServiceOptions where, @Mixin Review review) throws InterruptedException {
        if (Correction.isId(review.id)) {
            retractCorrections(where, review);
        } else {
            reviewFinding(where, review, "retract");
        }
    }

    private void reviewFinding(ServiceOptions where, Review review, String verb) throws InterruptedException {
        Usage.require(!Correction.isId(review.id), review.id + " is a correction, which can only be retracted");
        try (var knowledge = where.knowledge(context)) {
            var finding = knowledge.review(review.id, verb, String.join(" ", review.reason));
            context.terminal().line(review.id + " is " + finding.path("status").asText());
        }
    }

    private void retractCorrections(ServiceOptions where, Review review) throws InterruptedException {
        var ids = new LinkedHashSet<>(List.of(review.id));
        ids.addAll(review.reason);
        Usage.require(ids.stream().allMatch(Correction::isId),
                "a correction is retracted without a reason; give only ids");
        try (var api = where.api(context); var memory = Services.memory(api, where.cluster(api))) {
            var retracted = new CorrectionStore(memory, api.person()).retract(ids);
            ids.stream().filter(retracted::contains).forEach(one -> context.terminal().line(one + " is retracted"));
            ids.removeAll(retracted);
            if (!ids.isEmpty()) {
                throw new SwarmException(ErrorCode.NOT_FOUND, api.person() + " has no correction "
                        + String.join(", ", ids) + "; see: swarm knowledge corrections");
            }
        }
    }
}
