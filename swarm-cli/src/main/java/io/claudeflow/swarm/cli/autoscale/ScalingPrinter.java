package io.claudeflow.swarm.cli.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.mesh.autoscaler.SimulationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints decisions and simulations as tables. */
final class ScalingPrinter {
    private ScalingPrinter() {}

    public static void decision(Terminal terminal, JsonNode entry) {
        var decision = entry.path("decision");
        terminal.line(entry.path("time").asText() + ": " + decision.path("desired") + " agents desired, "
                + decision.path("size") + " ordered, " + decision.path("ready") + " ready");
        terminal.line(decision.path("message").asText().replace("), ", "),\n") + "\n");
        var rows = new ArrayList<>(List.of(List.of("METRIC", "AGENTS", "VALUE")));
        decision.path("proposals")
                .forEach(one -> rows.add(List.of(one.path("metric").asText(), one.path("agents").asText("missing"),
                        one.path("detail").asText())));
        Columns.print(terminal, rows);
        var forecast = decision.path("forecast");
        if (forecast.isObject()) {
            terminal.line("\nForecast: " + forecast.path("source").asText() + "; agents start in "
                    + forecast.path("startSeconds").asInt() + "s");
            forecast.path("errors")
                    .forEachEntry(
                            (source, error) -> terminal.line("Error of " + source + ": " + number(error.asDouble())));
        }
        var budget = decision.path("budget");
        if (budget.isObject()) {
            terminal.line("\nCost this month: " + number(budget.path("spent").asDouble())
                    + (budget.has("limit") ? " of " + number(budget.path("limit").asDouble()) : ""));
        }
    }

    public static void results(Terminal terminal, List<SimulationResult> results) {
        var rows = new ArrayList<>(
                List.of(List.of("POLICY", "WAITED OVER 2s", "AGENT HOURS", "CHANGES", "POD STARTS")));
        results.forEach(one -> rows.add(List.of(one.policy(), number(100 * one.late()) + "%", number(one.agentHours()),
                String.valueOf(one.changes()), String.valueOf(one.starts()))));
        Columns.print(terminal, rows);
        results.stream()
                .filter(one -> one.standbyHours() > 0)
                .forEach(one -> terminal.line("\nOf the agent hours of " + one.policy() + ", warm agents were idle for "
                        + number(one.standbyHours()) + "."));
    }

    static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
