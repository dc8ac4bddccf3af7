package io.claudeflow.swarm.cli.model;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.tables.series.RowsFile;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm model infer}. */
@Command(name = "infer", description = "Run a model, and print its outputs as JSON.")
public final class ModelInferCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(index = "0", paramLabel = "MODEL", description = "The name of the model.")
    private String model = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The input: CSV with rows of numbers, or JSON with the values of the model's only input or an Open Inference Protocol request; - for standard input.")
    private String file = "";

    @Mixin
    private FileOptions files = new FileOptions();
    @Option(names = "--column", paramLabel = "NAME", description = "Read only this column of a CSV.")
    private @Nullable String column;

    public ModelInferCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var input = files.jsonOrTable(context, file, table -> RowsFile.read(table, column));
        try (var neural = where.neural(context)) {
            context.terminal().line(new String(Json.bytes(neural.infer(model, input)), StandardCharsets.UTF_8));
            return ExitCode.OK;
        }
    }
}
