package io.claudeflow.swarm.cli.model;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.service.NeuralClient;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm model push}. */
@Command(name = "push", description = "Add an ONNX file as a new version, or as a new model.")
public final class ModelPushCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.")
    private String model = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The ONNX file, up to 16 MiB; - for standard input.")
    private String file = "";

    @Option(names = "--type", paramLabel = "TYPE", description = "The type of a new model: pattern-recognition, prediction, optimization or other. Default: other.")
    private @Nullable String type;

    @Option(names = "--percent", paramLabel = "N", description = "The percentage of requests that the new version receives. Default: 100.")
    private int percent = 100;

    public ModelPushCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var bytes = context.read(file, NeuralClient.LARGEST_FILE);
        try (var neural = where.neural(context)) {
            new ModelPrinter(context.terminal()).versions(neural.push(model, bytes, type, percent));
            return ExitCode.OK;
        }
    }
}
