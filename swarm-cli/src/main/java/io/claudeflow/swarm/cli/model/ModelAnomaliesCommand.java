package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm model anomalies}. */
@Command(name = "anomalies", description = "List the anomalies, the seasonality and the change points of the time series in a file.")
public final class ModelAnomaliesCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Mixin
    private SeriesOptions input = new SeriesOptions();

    @Option(names = "--sensitivity", paramLabel = "N", description = "From 0.1 to 10. With 2, half the deviation is an anomaly. Default: 1.")
    private @Nullable Double sensitivity;

    public ModelAnomaliesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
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
            return ExitCode.OK;
        }
    }
}
