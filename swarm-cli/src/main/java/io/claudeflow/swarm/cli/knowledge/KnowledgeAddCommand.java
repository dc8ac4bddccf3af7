package io.claudeflow.swarm.cli.knowledge;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm knowledge add}. */
@Command(name = "add", description = "Add a finding, and print its id.")
public final class KnowledgeAddCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(arity = "1..*", paramLabel = "TEXT", description = "The text of the finding, at most 4 KiB.")
    private List<String> words = new ArrayList<>();
    @Option(names = "--based-on", paramLabel = "ID", description = "The id of a finding that this one is based on; may be repeated.")
    private List<String> bases = new ArrayList<>();

    public KnowledgeAddCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var knowledge = where.knowledge(context)) {
            context.terminal().line(knowledge.add(String.join(" ", words), bases).path("id").asText());
            return ExitCode.OK;
        }
    }
}
