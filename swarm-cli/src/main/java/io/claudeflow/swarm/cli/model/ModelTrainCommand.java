package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.service.NeuralClient;
import io.claudeflow.swarm.tables.series.SeriesFile;
import io.claudeflow.swarm.tables.table.CsvTable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm model train}. */
@Command(name = "train", description = {
    "Train a model and wait for the result. The new version is served only if it is better on held-out data.",
    "Ctrl-C stops waiting, but the training continues. With only MODEL, waits for the training in progress."})
public final class ModelTrainCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.")
    private String model = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "CSV with a series in each column, or JSON: a list of numbers, a list of such series, or a list of outcomes; - for standard input.")
    private @Nullable String file;

    @Mixin
    private FileOptions files = new FileOptions();
    @Option(names = "--column", paramLabel = "NAME", description = "Read only this column of a CSV.")
    private @Nullable String column;
    @Option(names = "--metric", paramLabel = "NAME", description = "Train on one of the swarm's own metrics: queued, running or agents.")
    private @Nullable String metric;

    @Option(names = "--window", paramLabel = "N", description = "The number of past values that the model reads. Default: unchanged.")
    private @Nullable Integer window;

    @Option(names = "--horizon", paramLabel = "N", description = "The number of values that the model forecasts at once. Default: unchanged.")
    private @Nullable Integer horizon;

    @Option(names = "--epochs", paramLabel = "N", description = "The number of passes over the data; 0 runs only ridge regression. Default: 10.")
    private @Nullable Integer epochs;

    @Option(names = "--pause", description = "Stop the training, and keep its last checkpoint.")
    private boolean pause;

    @Option(names = "--resume", description = "Resume the training from the last checkpoint.")
    private boolean resume;

    public ModelTrainCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var request = request();
        Usage.require(Stream.of(pause, resume, !request.isEmpty()).filter(given -> given).count() <= 1,
                "use --pause or --resume alone, without training data or training options");
        try (var neural = where.neural(context)) {
            if (pause || resume) {
                return follow(neural, neural.control(model, pause ? "pause" : "resume"));
            }
            return follow(neural, request.isEmpty() ? neural.get(model) : neural.train(model, request));
        }
    }

    private ObjectNode request() {
        var request = JsonNodeFactory.instance.objectNode()
                .put("metric", metric)
                .put("window", window)
                .put("horizon", horizon)
                .put("epochs", epochs)
                .removeNulls();
        if (file != null) {
            var data = files.jsonOrTable(context, file, this::series);
            request.set(data.path(0).isObject() ? "outcomes" : "series", data);
        }
        return request;
    }

    private List<double[]> series(CsvTable table) {
        var all = new SeriesFile(table).all(column);
        if (all.size() > 1) {
            context.terminal()
                    .say("training on the columns "
                            + all.stream().map(SeriesFile.Series::name).collect(Collectors.joining(", ")));
        }
        return all.stream().map(SeriesFile.Series::values).toList();
    }

    private int follow(NeuralClient neural, JsonNode first) throws InterruptedException {
        var training = first.path("training");
        Usage.require(!training.isMissingNode(), model + " is not being trained; give a FILE or --metric");
        var said = "";
        while (training.path("state").asText().equals("Running")) {
            var progress = ModelPrinter.training(training);
            if (!progress.equals(said)) {
                context.terminal().say(progress);
                said = progress;
            }
            Thread.sleep(Duration.ofMillis(300));
            training = neural.get(model).path("training");
        }
        context.terminal().line(ModelPrinter.training(training));
        return training.isMissingNode() || training.has("problem") ? ExitCode.FAILED : ExitCode.OK;
    }
}
