package io.claudeflow.swarm.cli.autoscale;

import io.claudeflow.swarm.cli.model.FileOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.localswarm.scaling.ScalingSimulation;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm autoscale simulate}. */
@Command(name = "simulate", description = "Replay a load trace and compare a spec's autoscaling with HPA, KEDA, KPA and the best fixed size. Needs no running swarm.")
public final class AutoscaleSimulateCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(names = "--trace", required = true, paramLabel = "FILE", description = "CSV with the arrival and duration of each step, up to 16 MiB; - for standard input.")
    private String trace = "";
    @Option(names = "--arrival", paramLabel = "COLUMN", description = "The column with the arrival times, by name or number.")
    private @Nullable String arrival;
    @Option(names = "--duration", paramLabel = "COLUMN", description = "The column with the durations, by name or number.")
    private @Nullable String duration;
    @Mixin
    private FileOptions files = new FileOptions();
    @Option(names = {"-f",
        "--filename"}, paramLabel = "FILE", description = "File with the SwarmCluster to simulate. Default: one with prediction and 3 to 100 agents.")
    private @Nullable String file;
    @Option(names = "--delay", paramLabel = "DURATION", description = "How long an agent takes to start. Default: 20s.")
    private String delay = "20s";
    @Option(names = "--svg", paramLabel = "FILE", description = "Draw agents and queue over time.")
    private @Nullable Path svg;

    public AutoscaleSimulateCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var results = new ScalingSimulation(file, () -> files.table(context, trace), arrival, duration, delay)
                .run(context);
        ScalingPrinter.results(context.terminal(), results);
        FileOptions.draw(context, svg, () -> SimulationChart.svg(results));
        return ExitCode.OK;
    }
}
