package io.claudeflow.swarm.benchmarks.autoscaling;

import io.claudeflow.swarm.autoscaler.simulation.Simulation;
import io.claudeflow.swarm.autoscaler.simulation.Trace;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** For each line "file warm-up season" of its input, prints "delay,policy,late,agents,changes" fifteen times. */
public final class TraceRun {
    private TraceRun() {}

    public static void main(String[] args) throws IOException {
        for (var line = IO.readln(); line != null; line = IO.readln()) {
            var words = line.split(" ", -1);
            var trace = Trace.parse(Files.readString(Path.of(words[0])));
            int warmUp = Integer.parseInt(words[1]);
            int season = Integer.parseInt(words[2]);
            for (int delay : new int[]{5, 20, 60}) {
                new Simulation(trace, policy(season, 0), delay, 4, 25, warmUp).all()
                        .forEach(result -> print(delay, result.policy(), result));
                print(delay, "warm", new Simulation(trace, policy(season, 2), delay, 4, 25, warmUp).own());
            }
        }
    }

    private static ScalingPolicy policy(int season, int warm) {
        return new ScalingPolicy(3, 100, List.of(), "", warm, new ScalingPolicy.Prediction(null, 0, season, 0),
                ScalingPolicy.Behavior.PREDICTIVE);
    }

    private static void print(int delay, String policy, Simulation.Result result) {
        IO.println(delay + "," + policy + "," + result.late() + ","
                + result.agentHours() * 3_600 / result.sizes().length + "," + result.changes());
    }
}
