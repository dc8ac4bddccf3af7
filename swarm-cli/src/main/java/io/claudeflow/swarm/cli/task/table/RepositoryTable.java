package io.claudeflow.swarm.cli.task.table;

import static io.claudeflow.swarm.client.caller.Phrases.grouped;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.jobs.table.results.RepositoryRows;
import io.claudeflow.swarm.tables.table.CsvWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats {@link RepositoryRows} as a table or as CSV. */
public final class RepositoryTable {
    private static final int MAX_RESULT_CHARS = 60;
    private static final int MAX_MESSAGE_CHARS = 200;

    private RepositoryTable() {}

    /**
     * Prints the rows and their sums. Addresses and names are never cut, because people copy them.
     *
     * @param wide false: a long result or message is cut, and a server that all repositories share is left out
     */
    public static void print(Terminal terminal, RepositoryRows table, boolean wide) {
        var rows = table.rows();
        boolean paths = !wide
                && rows.stream()
                        .map(row -> RepositoryUrl.originOf(row.path("repository").asText()))
                        .distinct()
                        .count() == 1;
        var columns = new LinkedHashMap<String, Function<JsonNode, String>>();
        columns.put("REPOSITORY", row -> {
            var url = row.path("repository").asText();
            return paths ? url.replaceFirst(".*?://[^/]*/", "") : url;
        });
        if (Templates.watchesIssues(table.round())) {
            columns.put("ISSUE", row -> row.path("issue").asText());
        }
        columns.put("TASK", row -> row.path("task").asText("-"));
        columns.put("PHASE", row -> row.path("phase").asText());
        if (rows.stream().anyMatch(row -> row.has("tokens"))) {
            columns.put("TOKENS", row -> grouped(row.path("tokens").asLong()));
        }
        if (delivers(table)) {
            columns.put("PULL REQUEST", RepositoryTable::pullRequest);
        }
        columns.put("RESULT OR ERROR", row -> resultOrError(row, wide));
        Columns.printFitting(terminal,
                Stream.concat(Stream.of(List.copyOf(columns.keySet())),
                        rows.stream().map(row -> columns.values().stream().map(cell -> cell.apply(row)).toList()))
                        .toList(),
                true);
        terminal.say(sums(table));
        if (!table.inPhase("Deleted").rows().isEmpty()) {
            terminal.say(
                    "Deleted tasks may have opened pull requests or used tokens, which these sums do not include.");
        }
    }

    private static boolean delivers(RepositoryRows table) {
        return table.round().json().path("spec").has("pullRequest");
    }

    private static String pullRequest(JsonNode row) {
        return switch (row.path("delivery").asText()) {
            case "Delivered" -> row.path("pullRequest").asText();
            case "Delivering" -> "delivering";
            case "NoChanges" -> "no changes";
            case "Refused" -> "refused";
            case "Failed" -> "not delivered";
            default -> "-";
        };
    }

    private static String resultOrError(JsonNode row, boolean wide) {
        var text = row.path("message")
                .asText((row.has("warnings") ? "(warning) " : "") + row.path("result").asText().strip());
        int limit = row.has("message") ? MAX_MESSAGE_CHARS : MAX_RESULT_CHARS;
        return wide || text.codePointCount(0, text.length()) <= limit
                ? text
                : text.substring(0, text.offsetByCodePoints(0, limit - 1)) + "…";
    }

    private static String sums(RepositoryRows table) {
        var rows = table.rows();
        long delivered = rows.stream().filter(row -> row.path("delivery").asText().equals("Delivered")).count();
        long tokens = rows.stream().mapToLong(row -> row.path("tokens").asLong()).sum();
        return Phrases.counted(rows.stream().map(row -> row.path("phase").asText()).toList())
                + (delivers(table) ? "; " + Phrases.counted(delivered, "pull request") : "")
                + (tokens > 0 ? "; " + grouped(tokens) + " tokens" : "");
    }

    /** The lines of a CSV file, with a column for each field of results that are JSON objects. */
    public static Stream<String> csv(RepositoryRows table) {
        var columns = new LinkedHashMap<String, String>();
        Stream.of("repository", "issue", "task", "phase", "delivery", "pullRequest", "tokens", "cost")
                .filter(field -> switch (field) {
                    case "issue" -> Templates.watchesIssues(table.round());
                    case "delivery", "pullRequest" -> delivers(table);
                    default -> true;
                })
                .forEach(field -> columns.put(field, field));
        return CsvWriter.lines(ResultTable.of(new ItemResults(table.rows().stream().<JsonNode>map(row -> {
            ObjectNode run = row.deepCopy();
            return run.put("data",
                    new String(Json.bytes(run.deepCopy().retain(columns.keySet())), StandardCharsets.UTF_8));
        }).toList(), columns, false, false)));
    }
}
