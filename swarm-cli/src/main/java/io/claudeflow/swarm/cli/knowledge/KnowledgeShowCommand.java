package io.claudeflow.swarm.cli.knowledge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.service.KnowledgeClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm knowledge show}. */
@Command(name = "show", description = "Show a finding, the findings it is based on, and its reviews.")
public final class KnowledgeShowCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(index = "0", paramLabel = "ID", description = "The id of a finding.")
    private String id = "";

    public KnowledgeShowCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var knowledge = where.knowledge(context)) {
            var finding = knowledge.get(id);
            var bases = new ArrayList<JsonNode>();
            for (var base : finding.path("basedOn")) {
                bases.add(base(knowledge, base.asText()));
            }
            new FindingPrinter(context.terminal()).show(finding, bases);
            return ExitCode.OK;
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
}
