package io.claudeflow.swarm.benchmarks.autoscaling;

import io.claudeflow.swarm.autoscaler.simulation.Simulation;
import io.claudeflow.swarm.autoscaler.simulation.Trace;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** For each line "file warm-up season" of its input, prints "delay,policy,late,agents,standby,changes" fifteen times. */
public final class TraceRun {
    private static final int WARM = 30;

    private TraceRun() {}

    public static void main(String[] args) throws IOException {
        for (var line = IO.readln(); line != null; line = IO.readln()) {
            var words = line.split(" ", -1);
            var trace = Trace.parse(Files.readString(Path.of(words[0])));
            int warmUp = Integer.parseInt(words[1]);
            int season = Integer.parseInt(words[2]);
            IntStream.of(5, 20, 60).parallel().forEach(delay -> {
                new Simulation(trace, policy(season, 0), delay, 4, 25, warmUp).all()
                        .forEach(result -> print(delay, result.policy(), result));
                print(delay, "warm", new Simulation(trace, policy(season, WARM), delay, 4, 25, warmUp).own());
            });
        }
    }

    private static ScalingPolicy policy(int season, int warm) {
        return new ScalingPolicy(3, 100, List.of(), "", warm, new ScalingPolicy.Prediction(null, 0, season, 0),
                ScalingPolicy.Behavior.PREDICTIVE);
    }

    private static void print(int delay, String policy, Simulation.Result result) {
        double hours = result.sizes().length / 3_600.0;
        IO.println(delay + "," + policy + "," + result.late() + "," + result.agentHours() / hours + ","
                + result.standbyHours() / hours + "," + result.changes());
    }
}
