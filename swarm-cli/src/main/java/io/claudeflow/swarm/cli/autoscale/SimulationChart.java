package io.claudeflow.swarm.cli.autoscale;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.autoscaler.SimulationResult;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One panel per policy, all to the same scales: agents as an area, queued steps as a line. */
final class SimulationChart {
    private static final int WIDTH = 760;
    private static final int PLOT = 100;
    private static final int PANEL = 140;

    private SimulationChart() {}

    public static String svg(List<SimulationResult> results) {
        int seconds = results.stream().mapToInt(one -> one.sizes().length).reduce(1, Math::max);
        int agents = results.stream().flatMapToInt(one -> Arrays.stream(one.sizes())).reduce(1, Math::max);
        int queued = results.stream().flatMapToInt(one -> Arrays.stream(one.queued())).reduce(1, Math::max);
        var panels = new StringBuilder();
        for (var one : results) {
            panels.append(
                    """
                            <g transform="translate(90 %s)">
                            <text y="-8"><tspan font-weight="bold">%s</tspan>: %s %% waited over 2 s, %s agent hours, %s changes</text>
                            <rect width="760" height="100" fill="#f4f5f7"/>
                            <polygon fill="#8db8e0" points="0,100 %s 760,100"/><polyline fill="none" stroke="#b3401a" points="%s"/>
                            <text x="-6" y="10" text-anchor="end" fill="#235d92">%s agents</text><text x="766" y="10" fill="#b3401a">%s queued</text>
                            <text x="-6" y="100" text-anchor="end">0</text><text x="760" y="115" text-anchor="end">%s</text>
                            </g>
                            """
                            .formatted(30 + PANEL * results.indexOf(one), one.policy(),
                                    ScalingPrinter.number(100 * one.late()), ScalingPrinter.number(one.agentHours()),
                                    one.changes(),
                                    points(one.sizes(), seconds, agents), points(one.queued(), seconds, queued), agents,
                                    queued, Durations.format(Duration.ofSeconds(seconds))));
        }
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 960 %s" font-family="sans-serif" font-size="13">
                <title>Agents and queued steps over time</title><rect width="100%%" height="100%%" fill="white"/>
                %s</svg>
                """.formatted(15 + PANEL * results.size(), panels);
    }

    /** Each point is the highest value of its seconds, so no peak is lost. */
    private static String points(int[] values, long seconds, int top) {
        return IntStream.range(0, WIDTH).mapToObj(x -> {
            int from = Math.clamp(x * seconds / WIDTH, 0, values.length);
            int to = Math.clamp(Math.ceilDiv((x + 1) * seconds, WIDTH), from, values.length);
            return x + "," + (PLOT - (long) PLOT * Arrays.stream(values, from, to).max().orElse(0) / top);
        }).collect(Collectors.joining(" "));
    }
}
