package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.tables.series.SeriesFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The file, the model and the picture of a command that analyses a series. */
final class SeriesOptions {
    @Parameters(index = "0", paramLabel = "FILE", description = "The time series: CSV with dates and values, one number per line, or a JSON list; - for standard input.")
    private String file = "";
    @Mixin
    private FileOptions files = new FileOptions();
    @Option(names = "--column", paramLabel = "NAME", description = "The column with the values, by name or number. May be omitted if there is only one.")
    private @Nullable String column;
    @Option(names = "--model", paramLabel = "NAME", description = "The model to use. Default: the swarm's first model of the required type.")
    private @Nullable String model;
    @Option(names = "--svg", paramLabel = "FILE", description = "Write a chart of the series and the result to this file.")
    private @Nullable Path svg;

    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", description = "table, or json: the answer of the HTTP API with the times of the file. Default: table.")
    private Format output = Format.table;

    /** Output formats, spelled as on the command line. */
    enum Format {
        table,
        json
    }

    SeriesPrinter printer(CommandContext context, SeriesFile.Series series) {
        return new SeriesPrinter(context.terminal(), series, output == Format.json);
    }

    SeriesFile.Series read(CommandContext context) {
        return files.series(context, file, column);
    }

    /** The fields that forecasts and patterns have in common. */
    ObjectNode request(SeriesFile.Series series) {
        var request = JsonNodeFactory.instance.objectNode().put("model", model);
        var values = request.putArray("series");
        Arrays.stream(series.values()).forEach(values::add);
        return request;
    }

    void draw(CommandContext context, Supplier<String> picture) {
        FileOptions.draw(context, svg, picture);
    }
}
