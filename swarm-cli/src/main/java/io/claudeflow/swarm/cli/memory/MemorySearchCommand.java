package io.claudeflow.swarm.cli.memory;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm memory search}. */
@Command(name = "search", description = {
    "List the entries that are closest in meaning to some words. Needs spec.neural.",
    "For example: swarm memory search team 'why did the build fail'"})
public final class MemorySearchCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Mixin
    private MemoryFilterOptions which = new MemoryFilterOptions();

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "WORDS", description = "The words to search for.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of results. Default: 10.")
    private int limit = 10;

    @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may read all entries.")
    private @Nullable String agent;

    public MemorySearchCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var query = which.query();
        query.put("near", String.join(" ", words));
        query.put("limit", String.valueOf(limit));
        try (var memory = where.memory(context, agent)) {
            var rows = new ArrayList<>(List.of(List.of("SCORE", "KEY", "OWNER")));
            memory.list(which.namespace(), query,
                    entry -> rows.add(row(entry)));
            Columns.print(context.terminal(), rows);
            return ExitCode.OK;
        }
    }

    private static List<String> row(JsonNode entry) {
        if (!entry.has("score")) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the memory gateway is of a release that cannot search; upgrade the swarm");
        }
        return List.of(String.format(Locale.ROOT, "%.2f", entry.path("score").asDouble()),
                entry.path("key").asText(), entry.path("owner").asText());
    }
}
