package io.claudeflow.swarm.cli.llm;

import static io.claudeflow.swarm.client.caller.Phrases.grouped;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.task.UsageCost;
import io.claudeflow.swarm.jobs.models.UsageReport;
import java.util.List;
import java.util.stream.Stream;

/** Prints a {@link UsageReport} as tables. */
final class UsagePrinter {
    private UsagePrinter() {}

    static void print(JsonNode report, Terminal terminal) {
        terminal.line(report.path("summary").asText());
        table(terminal, "MODEL",
                report.at("/usage/models").valueStream().map(model -> row(model.path("model"), model)));
        table(terminal, "PERSON",
                report.path("people").valueStream().map(person -> row(person.path("name"), person.path("usage"))));
        table(terminal, "TASK",
                report.path("tasks").valueStream().map(task -> row(task.path("name"), task.path("usage"))));
    }

    private static void table(Terminal terminal, String subject, Stream<List<String>> rows) {
        var all = Stream.concat(Stream.of(List.of(subject, "CALLS", "INPUT", "CACHED", "OUTPUT", "COST")), rows)
                .toList();
        if (all.size() > 1) {
            terminal.line("");
            Columns.printFitting(terminal, all, true);
        }
    }

    private static List<String> row(JsonNode name, JsonNode usage) {
        return List.of(name.asText().isEmpty() ? "(unknown)" : name.asText(), grouped(usage.path("calls").asLong()),
                grouped(usage.path("inputTokens").asLong()),
                grouped(usage.path("cachedTokens").asLong()), grouped(usage.path("outputTokens").asLong()),
                UsageCost.of(usage).brief().orElse("-"));
    }
}
