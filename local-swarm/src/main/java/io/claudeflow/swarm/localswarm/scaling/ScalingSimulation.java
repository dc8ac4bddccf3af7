package io.claudeflow.swarm.localswarm.scaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.autoscaler.simulation.Simulation;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.autoscaler.SimulationResult;
import io.claudeflow.swarm.operator.mesh.autoscaling.ScalingPolicies;
import io.claudeflow.swarm.tables.table.CsvTable;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replays a recorded load against the real autoscaler, with the policy that the operator would give it.
 *
 * @param file has the SwarmCluster; null: a cluster with prediction and at most 100 agents
 * @param trace reads the table with one row for each step
 * @param arrival the column with the arrival times; null: it is detected
 * @param duration the column with the durations; null: it is detected
 * @param delay how long an agent takes to start, as a duration or in seconds
 */
public record ScalingSimulation(@Nullable String file, Supplier<CsvTable> trace, @Nullable String arrival,
        @Nullable String duration, String delay) {
    /** Returns the result of the spec's policy, followed by the results of the policies that it is compared with. */
    public List<SimulationResult> run(Caller caller) {
        var listener = caller.listener();
        var simulation = simulation(caller);
        simulation.unknown()
                .forEach(metric -> listener.say("left out, because a trace does not have it: " + metric.name()));
        simulation.policy()
                .metrics()
                .stream()
                .filter(metric -> metric.warning() != null)
                .forEach(metric -> listener.say(metric.name() + ": " + metric.warning()));
        listener.say("simulating " + simulation.trace().steps().size() + " steps");
        return simulation.all();
    }

    private Simulation simulation(Caller caller) {
        try {
            var policy = ScalingPolicies.of(spec(caller));
            if (policy.min() < 0 || policy.max() > 10_000) {
                throw new IllegalArgumentException("minAgents and maxAgents have to be 0 to 10000");
            }
            return new Simulation(TraceFile.read(trace.get(), arrival, duration), policy,
                    Durations.parseOrSeconds(delay).toMillis() / 1e3, 1, policy.min(), 0);
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID,
                    "spec.autoscaling or --delay: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }

    private AutoscalingSpec spec(Caller caller) {
        Object section = file == null
                ? Map.of("maxAgents", 100, "prediction", Map.of())
                : new ManifestReader(caller).read(List.of(file))
                        .stream()
                        .map(manifest -> manifest.json().at("/spec/autoscaling"))
                        .filter(JsonNode::isObject)
                        .findFirst()
                        .orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                                file + " has no SwarmCluster with spec.autoscaling"));
        return KubernetesClients.JSON.convertValue(section, AutoscalingSpec.class);
    }
}
