package io.claudeflow.swarm.benchmarks.autoscaling;

import io.claudeflow.swarm.autoscaler.simulation.Simulation;
import io.claudeflow.swarm.autoscaler.simulation.Trace;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.mesh.autoscaler.SimulationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads the names of trace files from its input, one a line. For each start-up time and policy it prints
 * "delay,policy,late,agents,standby,changes,starts", the last two per hour, and then an empty line.
 */
public final class TraceRun {
    private static final int MIN_AGENTS = 3;
    private static final int MAX_AGENTS = 100;
    private static final int WARM = 30;

    private TraceRun() {}

    public static void main(String[] args) throws IOException {
        for (var file = IO.readln(); file != null; file = IO.readln()) {
            var trace = Trace.of(Files.readAllLines(Path.of(file))
                    .stream()
                    .map(line -> line.split(",", -1))
                    .map(cells -> new Trace.Arrival(Double.parseDouble(cells[0]), Double.parseDouble(cells[1])))
                    .toList());
            IntStream.of(5, 20, 60).parallel().forEach(delay -> {
                simulation(trace, 0, delay).all()
                        .forEach(result -> print(delay, result.policy().replaceFirst(" .*", ""), result));
                print(delay, "warm", simulation(trace, WARM, delay).own());
            });
            IO.println();
        }
    }

    /** As the operator runs {@code prediction: {}}: one step per agent, no stated season, and a cold start at minAgents. */
    private static Simulation simulation(Trace trace, int warm, int delay) {
        return new Simulation(trace, new ScalingPolicy(MIN_AGENTS, MAX_AGENTS, List.of(), "", warm,
                new ScalingPolicy.Prediction(null, 0, 0, 0), ScalingPolicy.Behavior.PREDICTIVE), delay, 1, MIN_AGENTS,
                0);
    }

    private static void print(int delay, String policy, SimulationResult result) {
        double hours = result.sizes().length / 3_600.0;
        IO.println(delay + "," + policy + "," + result.late() + "," + result.agentHours() / hours + ","
                + result.standbyHours() / hours + ","
                + result.changes() / hours + "," + result.starts() / hours);
    }
}
