package io.claudeflow.swarm.cli.model;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm model forecast}. */
@Command(name = "forecast", description = "Continue the series in a file, with a band that holds about 80 %% of the values.")
public final class ModelForecastCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Mixin
    private SeriesOptions input = new SeriesOptions();
    @Option(names = "--horizon", paramLabel = "N", description = "How many values to forecast. Default: 12.")
    private int horizon = 12;
    @Option(names = "--season", paramLabel = "N", description = "The length of the season in steps; 1 for none. Default: detected automatically.")
    private @Nullable Integer season;

    public ModelForecastCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var series = input.read(context);
        try (var neural = where.neural(context)) {
            var forecast = neural.forecast(input.request(series).put("horizon", horizon).put("season", season));
            input.printer(context, series).forecast(forecast);
            input.draw(context, () -> SeriesChart.forecast(series, forecast));
            return ExitCode.OK;
        }
    }
}
