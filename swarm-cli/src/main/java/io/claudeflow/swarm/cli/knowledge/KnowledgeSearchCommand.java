package io.claudeflow.swarm.cli.knowledge;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm knowledge search}. */
@Command(name = "search", description = {
    "List the findings that are closest in meaning to some words, or the newest ones.",
    "For example: swarm knowledge search why is checkout slow"})
public final class KnowledgeSearchCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(arity = "0..*", paramLabel = "WORDS", description = "The words to search for.")
    private List<String> words = new ArrayList<>();
    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of results, up to 100. Default: 10.")
    private int limit = 10;
    @Option(names = "--lessons", description = "Search only lessons. The words are compared with the failure that each lesson was learned from.")
    private boolean lessons;

    public KnowledgeSearchCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var query = new HashMap<>(Map.of("limit", String.valueOf(limit), "lessons", String.valueOf(lessons)));
        if (!words.isEmpty()) {
            query.put("near", String.join(" ", words));
        }
        try (var knowledge = where.knowledge(context)) {
            new FindingPrinter(context.terminal()).list(knowledge.search(query));
            return ExitCode.OK;
        }
    }
}
