package io.claudeflow.swarm.benchmarks.autoscaling;

import io.claudeflow.swarm.autoscaler.simulation.Simulation;
import io.claudeflow.swarm.autoscaler.simulation.Trace;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** For each line "file warm-up season" of its input, prints "delay,policy,late,agents,changes" twelve times. */
public final class TraceRun {
    private TraceRun() {}

    public static void main(String[] args) throws IOException {
        var behavior = ScalingPolicy.Behavior.PREDICTIVE;
        for (var line = IO.readln(); line != null; line = IO.readln()) {
            var words = line.split(" ", -1);
            var trace = Trace.parse(Files.readString(Path.of(words[0])));
            var policy = new ScalingPolicy(3, 100, List.of(), "", new ScalingPolicy.Warm(0, 0),
                    new ScalingPolicy.Prediction(null, 0, Integer.parseInt(words[2]), 0), behavior);
            for (int delay : new int[]{5, 20, 60}) {
                for (var result : new Simulation(trace, policy, delay, 4, 25, Integer.parseInt(words[1])).all()) {
                    IO.println(delay + "," + result.policy() + "," + result.late() + ","
                            + result.agentHours() * 3_600 / result.sizes().length + "," + result.changes());
                }
            }
        }
    }
}
