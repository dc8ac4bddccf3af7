package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.tables.series.SeriesFile;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Prints what the neural service says about a series, with the series' own dates. */
public record SeriesPrinter(Terminal terminal, SeriesFile.Series series, boolean json) {
    /** The levels of a forecast's band and its median, as the service names them by default. */
    static final String LOW = "0.1";
    static final String MEDIAN = "0.5";
    static final String HIGH = "0.9";
    /** The service computes with about seven digits. */
    private static final MathContext DIGITS = new MathContext(6);

    public void forecast(JsonNode forecast) {
        var quantiles = forecast.path("quantiles");
        var rows = new ArrayList<>(List.of(List.of("TIME", "FORECAST", "LOW", "HIGH")));
        for (int step = 0; step < quantiles.path(MEDIAN).size(); step++) {
            rows.add(List.of(series.axis().label(series.values().length + step),
                    number(quantiles.path(MEDIAN).path(step).asDouble()),
                    number(quantiles.path(LOW).path(step).asDouble()),
                    number(quantiles.path(HIGH).path(step).asDouble())));
        }
        if (json) {
            ObjectNode answer = forecast.deepCopy();
            rows.stream().skip(1).map(List::getFirst).forEach(answer.putArray("times")::add);
            terminal.line(Documents.json(answer));
            return;
        }
        Columns.print(terminal, rows);
        var methods = forecast.path("weights")
                .propertyStream()
                .sorted(Comparator.comparingDouble(method -> -method.getValue().asDouble()))
                .map(method -> method.getKey() + " " + Math.round(100 * method.getValue().asDouble()) + "%")
                .collect(Collectors.joining(", "));
        terminal.line("\nMethod: " + methods);
        season(forecast);
    }

    public void patterns(JsonNode patterns) {
        if (json) {
            JsonNode answer = patterns.deepCopy();
            answer.path("anomalies")
                    .forEach(one -> ((ObjectNode) one).put("time", series.axis().label(one.path("index").asInt())));
            terminal.line(Documents.json(answer));
            return;
        }
        var rows = new ArrayList<>(List.of(List.of("TIME", "VALUE", "EXPECTED", "SCORE")));
        patterns.path("anomalies")
                .forEach(one -> rows.add(
                        List.of(series.axis().label(one.path("index").asInt()), number(one.path("value").asDouble()),
                                number(one.path("expected").asDouble()),
                                String.format(Locale.ROOT, "%.2f", one.path("score").asDouble()))));
        Columns.print(terminal,
                rows.size() > 1
                        ? rows
                        : List.of(List.of("No anomalies were found in " + series.values().length + " values.")));
        terminal.line("");
        season(patterns);
        patterns.path("changePoints")
                .forEach(index -> terminal.line("Level or trend change at " + series.axis().label(index.asInt())));
    }

    private void season(JsonNode answer) {
        terminal.line("Season: " + (answer.has("season") ? answer.path("season").asInt() + " steps" : "none"));
    }

    static String number(double value) {
        return new BigDecimal(value, DIGITS).stripTrailingZeros().toPlainString();
    }
}
