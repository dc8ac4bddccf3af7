package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.service.NeuralClient;
import io.claudeflow.swarm.tables.series.RowsFile;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm model}. Each annotated method is a command. */
@Command(description = "List, push, run, train and roll back the models of a swarm.")
public record ModelCommands(CommandContext context) {
    @Command(name = "list", aliases = "ls", description = "List the models.")
    void list(@Mixin ServiceOptions where) throws InterruptedException {
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).list(neural.list());
        }
    }

    @Command(name = "show", description = "Show a model: its inputs, outputs, versions and last training.")
    void show(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.") String model)
            throws InterruptedException {
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).show(neural.get(model));
        }
    }

    @Command(name = "push", description = "Add an ONNX file as a new version, or as a new model.")
    void push(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.") String model,
            @Parameters(index = "1", paramLabel = "FILE", description = "The ONNX file, up to 16 MiB; - for standard input.") String file,
            @Option(names = "--type", paramLabel = "TYPE", description = "The type of a new model: pattern-recognition, prediction, optimization or other. Default: other.") @Nullable String type,
            @Option(names = "--percent", paramLabel = "N", defaultValue = "100", description = "The percentage of requests that the new version receives. Default: 100.") int percent)
            throws InterruptedException {
        var bytes = context.read(file, NeuralClient.LARGEST_FILE);
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).versions(neural.push(model, bytes, type, percent));
        }
    }

    @Command(name = "infer", description = "Run a model, and print its outputs as JSON.")
    void infer(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.") String model,
            @Parameters(index = "1", paramLabel = "FILE", description = "The input: CSV with rows of numbers, or JSON with the values of the model's only input or an Open Inference Protocol request; - for standard input.") String file,
            @Mixin FileOptions files,
            @Option(names = "--column", paramLabel = "NAME", description = "Read only this column of a CSV.") @Nullable String column)
            throws InterruptedException {
        var input = files.jsonOrTable(context, file, table -> RowsFile.read(table, column));
        try (var neural = where.neural(context)) {
            context.terminal().line(new String(Json.bytes(neural.infer(model, input)), StandardCharsets.UTF_8));
        }
    }

    @Command(name = "forecast", description = "Continue the series in a file, with a band that holds about 80 %% of the values.")
    void forecast(@Mixin ServiceOptions where,
            @Mixin SeriesOptions input,
            @Option(names = "--horizon", paramLabel = "N", defaultValue = "12", description = "How many values to forecast. Default: 12.") int horizon,
            @Option(names = "--season", paramLabel = "N", description = "The length of the season in steps; 1 for none. Default: detected automatically.") @Nullable Integer season)
            throws InterruptedException {
        var series = input.read(context);
        try (var neural = where.neural(context)) {
            var forecast = neural.forecast(input.request(series).put("horizon", horizon).put("season", season));
            input.printer(context, series).forecast(forecast);
            input.draw(context, () -> SeriesChart.forecast(series, forecast));
        }
    }

    @Command(name = "anomalies", description = "List the anomalies, the seasonality and the change points of the time series in a file.")
    void anomalies(@Mixin ServiceOptions where,
            @Mixin SeriesOptions input,
            @Option(names = "--sensitivity", paramLabel = "N", description = "From 0.1 to 10. With 2, half the deviation is an anomaly. Default: 1.") @Nullable Double sensitivity)
            throws InterruptedException {
        var series = input.read(context);
        try (var neural = where.neural(context)) {
            var patterns = neural.patterns(sensitivity == null
                    ? input.request(series)
                    : input.request(series).put("sensitivity", sensitivity));
            if (patterns.path("anomalies") instanceof ArrayNode anomalies) {
                anomalies.removeIf(one -> series.filledIn().test(one.path("index").asInt()));
            }
            input.printer(context, series).patterns(patterns);
            input.draw(context, () -> SeriesChart.patterns(series, patterns));
        }
    }

    @Command(name = "rounds", description = "Show the last rounds of synchronisation, and whether all replicas have the same versions.")
    void rounds(@Mixin ServiceOptions where) throws InterruptedException {
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).rounds(neural.sync());
        }
    }

    @Command(name = "rollback", description = "Send all requests to an earlier version.")
    void rollback(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.") String model,
            @Option(names = "--to", paramLabel = "VERSION", description = "The version to switch to, which may also be a later one. Default: the previous version.") @Nullable String to)
            throws InterruptedException {
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).versions(neural.rollBack(model, to));
        }
    }

    @Command(name = "delete", description = "Delete all versions of a model. A model that is listed in a spec is then fetched again.")
    void delete(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.") String model)
            throws InterruptedException {
        try (var neural = where.neural(context)) {
            neural.delete(model);
            context.terminal().line(model + " deleted");
        }
    }
}
