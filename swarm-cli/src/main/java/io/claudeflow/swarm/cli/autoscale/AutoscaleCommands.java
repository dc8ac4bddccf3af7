package io.claudeflow.swarm.cli.autoscale;

import io.claudeflow.swarm.cli.model.FileOptions;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.localswarm.scaling.ScalingSimulation;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm autoscale}. Each annotated method is a command. */
@Command(description = "Explain the autoscaler's decisions, and try a policy on a trace.")
public record AutoscaleCommands(CommandContext context) {
    @Command(name = "explain", description = "Show how many agents each metric asks for, and what limits the swarm's size.")
    void explain(@Mixin ServiceOptions where,
            @Option(names = "--at", paramLabel = "TIME", description = "Explain an earlier decision: 10m for ten minutes ago, or a time such as 2030-01-31T14:05:00Z.") @Nullable String at)
            throws InterruptedException {
        try (var autoscaler = where.autoscaler(context)) {
            ScalingPrinter.decision(context.terminal(), autoscaler.decision(at));
        }
    }

    @Command(name = "trace", description = "Print the arrival time and duration of the most recent steps, as CSV.")
    void trace(@Mixin ServiceOptions where) throws InterruptedException {
        try (var autoscaler = where.autoscaler(context)) {
            context.terminal().line(autoscaler.trace().strip());
        }
    }

    @Command(name = "simulate", description = "Replay a load trace and compare a spec's autoscaling with HPA, KEDA, KPA and the best fixed size. Needs no running swarm.")
    void simulate(
            @Option(names = "--trace", required = true, paramLabel = "FILE", description = "CSV with the arrival and duration of each step, up to 16 MiB; - for standard input.") String trace,
            @Option(names = "--arrival", paramLabel = "COLUMN", description = "The column with the arrival times, by name or number.") @Nullable String arrival,
            @Option(names = "--duration", paramLabel = "COLUMN", description = "The column with the durations, by name or number.") @Nullable String duration,
            @Mixin FileOptions files,
            @Option(names = {"-f",
                "--filename"}, paramLabel = "FILE", description = "File with the SwarmCluster to simulate. Default: one with prediction and 3 to 100 agents.") @Nullable String file,
            @Option(names = "--delay", paramLabel = "DURATION", defaultValue = "20s", description = "How long an agent takes to start. Default: 20s.") String delay,
            @Option(names = "--svg", paramLabel = "FILE", description = "Draw agents and queue over time.") @Nullable Path svg) {
        var results = new ScalingSimulation(file, () -> files.table(context, trace), arrival, duration, delay)
                .run(context);
        ScalingPrinter.results(context.terminal(), results);
        FileOptions.draw(context, svg, () -> SimulationChart.svg(results));
    }
}
