package io.claudeflow.swarm.cli.memory;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm memory list}. */
@Command(name = "list", aliases = "ls", description = {"List entries, without their values.",
    "For example: swarm memory list research/findings --tag urgent"})
public final class MemoryListCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Mixin
    private MemoryFilterOptions which = new MemoryFilterOptions();
    @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may read all entries.")
    private @Nullable String agent;

    public MemoryListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var memory = where.memory(context, agent)) {
            var rows = new ArrayList<List<String>>();
            rows.add(List.of("KEY", "TYPE", "TAGS", "OWNER", "SIZE", "UPDATED", "EXPIRES"));
            memory.list(which.namespace(), which.query(), entry -> rows.add(row(entry)));
            Columns.print(context.terminal(), rows);
            return ExitCode.OK;
        }
    }

    private static List<String> row(JsonNode entry) {
        var tags = new ArrayList<String>();
        entry.path("tags").forEach(tag -> tags.add(tag.asText()));
        return List.of(entry.path("key").asText(), entry.path("type").asText(), String.join(",", tags),
                entry.path("owner").asText(), entry.path("storedSize").asText(),
                age(Instant.parse(entry.path("updated").asText()), Instant.now()),
                entry.has("expires") ? age(Instant.now(), Instant.parse(entry.path("expires").asText())) : "never");
    }

    private static String age(Instant from, Instant to) {
        return Age.of(Duration.between(from, to));
    }
}
