package io.claudeflow.swarm.cli.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.autoscaler.simulation.Simulation;
import io.claudeflow.swarm.cli.model.FileOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.mesh.autoscaling.ScalingPolicies;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
        var simulation = simulation();
        simulation.unknown()
                .forEach(metric -> context.terminal()
                        .say("left out, because a trace does not have it: " + metric.name()));
        simulation.policy()
                .metrics()
                .stream()
                .filter(metric -> metric.warning() != null)
                .forEach(metric -> context.terminal().say(metric.name() + ": " + metric.warning()));
        context.terminal().say("simulating " + simulation.trace().steps().size() + " steps");
        var results = simulation.all();
        ScalingPrinter.results(context.terminal(), results);
        FileOptions.draw(context, svg, () -> SimulationChart.svg(results));
        return ExitCode.OK;
    }

    private Simulation simulation() {
        try {
            var policy = ScalingPolicies.of(spec());
            if (policy.min() < 0 || policy.max() > 10_000) {
                throw new IllegalArgumentException("minAgents and maxAgents have to be 0 to 10000");
            }
            return new Simulation(TraceFile.read(files.table(context, trace), arrival, duration), policy,
                    Durations.parseOrSeconds(delay).toMillis() / 1e3, 1, policy.min(), 0);
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    "spec.autoscaling or --delay: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }

    private AutoscalingSpec spec() {
        Object section = file == null
                ? Map.of("maxAgents", 100, "prediction", Map.of())
                : new ManifestReader(context).read(List.of(file))
                        .stream()
                        .map(manifest -> manifest.json().at("/spec/autoscaling"))
                        .filter(JsonNode::isObject)
                        .findFirst()
                        .orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                                file + " has no SwarmCluster with spec.autoscaling"));
        return KubernetesClients.JSON.convertValue(section, AutoscalingSpec.class);
    }
}
